package io.acko.bootstrap.endtoend;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.aerospike.conf.HostEnvironment;
import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.WithControlPlane;
import io.acko.adapters.testkit.kubelet.PodHooks;
import io.acko.bootstrap.docs.DocPages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of the quick start page in a shell. */
@WithControlPlane
class QuickStartTest {
  /**
   * The fixture's operator stands in for the installation, and its servers accept no client. {@code
   * InstallLocalTest} and {@code ClientProgramsE2E} cover these blocks.
   */
  private static final List<String> NEED_REAL_NODES =
      List.of(
          "git clone",
          "kind create cluster",
          "bootstrap/bin/install-local",
          "kubectl port-forward",
          "java ",
          "kind delete cluster");

  @TempDir private Path bin;

  @Test
  void clusterIsThatOfTheReadme() {
    assertThat(Path.of("../README.md")).content(UTF_8).contains(DocPages.quickStartCluster());
  }

  @Test
  @Tag("F168")
  void everyCommandSucceeds(ControlPlane controlPlane) throws IOException, InterruptedException {
    Assumptions.assumeTrue(controlPlane.kubectl().isPresent());
    List<String> blocks =
        DocPages.quickStart().stream()
            .filter(block -> NEED_REAL_NODES.stream().noneMatch(block::startsWith))
            .toList();
    assertThat(String.join("", blocks))
        .containsSubsequence("kubectl apply", "CircuitBreakerOpen", "Ready", "kubectl delete");
    PodHooks hooks = PodHooks.none().withHosts(_ -> HostEnvironment.without("192.0.2.1"));
    try (OperatorFixture rig = OperatorFixture.withAcceleratedTiming(controlPlane, hooks)) {
      ClusterShell shell =
          new ClusterShell(controlPlane, bin, "--namespace=" + rig.namespace.name());
      Files.writeString(bin.resolve("demo.yaml"), DocPages.quickStartCluster());
      for (String block : blocks) {
        shell.runScript("cd '" + bin + "'\n" + block);
      }
      assertThat(shell.runScript("kubectl get events"))
          .contains("PermanentError")
          .doesNotContain("RollingRestartStarted");
    }
  }
}
