package io.acko.bootstrap.endtoend;

import io.acko.adapters.kubernetes.controlplane.ControlPlane;
import io.acko.adapters.kubernetes.controlplane.WithControlPlane;
import io.acko.bootstrap.docs.Pages;
import io.acko.bootstrap.docs.Pages.Page;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands of the pages on tasks, pasted into a shell one page after the other. */
@WithControlPlane
class PagesOnTheApiServerTest {
  @TempDir private Path bin;

  @Test
  void everyCommandGoesAsItIsShown(ControlPlane controlPlane)
      throws IOException, InterruptedException {
    Assumptions.assumeTrue(controlPlane.kubectl().isPresent());
    try (Rig rig = new Rig(controlPlane)) {
      Shell shell = new Shell(controlPlane, bin, "--namespace=" + rig.namespace.name());
      for (Page page : Pages.all()) {
        if (page.needsACluster()) {
          for (String block : page.commands()) {
            shell.paste(page.toString(), asTheRig(block));
          }
        }
      }
    }
  }

  /** The rig has applied the definitions already, and a second manager would conflict with it. */
  private static String asTheRig(String block) {
    return block.replace("--server-side", "--server-side --field-manager=fabric8");
  }
}
