package io.acko.adapters.testkit.controlplane;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.util.List;
import java.util.function.UnaryOperator;

/** Starts a control plane for one test class that needs other API server flags than the rest. */
public final class PrivateControlPlane {
  private PrivateControlPlane() {}

  /**
   * Starts the control plane, which the caller must close. Only a control plane of local processes
   * accepts custom flags. The test is therefore skipped if one of its programs, such as etcd or
   * kube-apiserver, is not on the PATH.
   */
  public static ControlPlane start(UnaryOperator<List<String>> apiServerFlags) {
    List<String> missing = LocalControlPlane.missingPrograms();
    assumeTrue(missing.isEmpty(), "not on the PATH: " + missing);
    return LocalControlPlane.start(apiServerFlags);
  }
}
