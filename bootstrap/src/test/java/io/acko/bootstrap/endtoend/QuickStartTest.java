package io.acko.bootstrap.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.WithControlPlane;
import io.acko.bootstrap.docs.DocPages;
import java.io.IOException;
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
  @Tag("F168")
  void everyCommandSucceeds(ControlPlane controlPlane) throws IOException, InterruptedException {
    Assumptions.assumeTrue(controlPlane.kubectl().isPresent());
    try (OperatorFixture rig = new OperatorFixture(controlPlane)) {
      Shell shell = new Shell(controlPlane, bin, "--namespace=" + rig.namespace.name());
      assertThat(DocPages.quickStart()).isNotEmpty();
      for (String block : DocPages.quickStart()) {
        shell.runScript(asTheRig(block));
      }
    }
  }

  /** The fixture has already applied the CRDs, and a second field manager would conflict. */
  private static String asTheRig(String block) {
    return block.replace("--server-side", "--server-side --field-manager=fabric8");
  }
}
