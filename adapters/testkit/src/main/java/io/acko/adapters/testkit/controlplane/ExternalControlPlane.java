package io.acko.adapters.testkit.controlplane;

import io.acko.adapters.testkit.cluster.RequiredPrograms;
import java.nio.file.Path;
import java.util.Optional;

/** An existing cluster given by a kubeconfig. Tests never stop it. */
record ExternalControlPlane(Path kubeconfig) implements ControlPlane {
  @Override
  public String description() {
    return "the control plane of " + kubeconfig;
  }

  @Override
  public Optional<Path> kubectl() {
    return RequiredPrograms.find("kubectl");
  }

  @Override
  public void close() {}
}
