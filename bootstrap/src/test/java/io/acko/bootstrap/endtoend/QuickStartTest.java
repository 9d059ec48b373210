package io.acko.bootstrap.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.WithControlPlane;
import io.acko.bootstrap.docs.DocPages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of the quick start page in a shell. */
@WithControlPlane
class QuickStartTest {
  @TempDir private Path bin;

  @Test
  void clusterIsTheSample() {
    assertThat(Path.of("samples/memory-3.yaml")).hasContent(DocPages.quickStartCluster());
  }

  @Test
  @Tag("F168")
  void everyCommandSucceeds(ControlPlane controlPlane) throws IOException, InterruptedException {
    Assumptions.assumeTrue(controlPlane.kubectl().isPresent());
    try (OperatorFixture rig = new OperatorFixture(controlPlane)) {
      ClusterShell shell =
          new ClusterShell(controlPlane, bin, "--namespace=" + rig.namespace.name());
      assertThat(DocPages.quickStart().getFirst()).startsWith("helm install");
      Files.writeString(bin.resolve("memory-3.yaml"), DocPages.quickStartCluster());
      // The fixture's operator stands in for the release. HelmTest covers helm install.
      for (String block : DocPages.quickStart().subList(1, DocPages.quickStart().size())) {
        shell.runScript("cd '" + bin + "'\n" + block);
      }
    }
  }
}
