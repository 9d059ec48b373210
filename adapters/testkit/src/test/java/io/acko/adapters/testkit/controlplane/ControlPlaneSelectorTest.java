package io.acko.adapters.testkit.controlplane;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.testkit.controlplane.ControlPlaneSelector.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.opentest4j.AssertionFailedError;
import org.opentest4j.TestAbortedException;

/** Tests source selection without starting a control plane. */
class ControlPlaneSelectorTest {
  private final Map<String, Optional<String>> before = new HashMap<>();

  @AfterEach
  void restore() {
    before.forEach(
        (name, value) ->
            value.ifPresentOrElse(
                text -> System.setProperty(name, text), () -> System.clearProperty(name)));
  }

  @Test
  void prefersGivenKubeconfig(@TempDir Path folder) throws IOException {
    Path file = Files.createFile(folder.resolve("config"));
    set("control-plane.source", "");
    set("control-plane.kubeconfig", file.toString());

    assertThat(ControlPlaneSelector.start())
        .isEqualTo(new Outcome.Running(new ExternalControlPlane(file.toAbsolutePath())));
  }

  @Test
  void unreadableKubeconfigHasNoFallback(@TempDir Path folder) {
    set("control-plane.source", "");
    set("control-plane.kubeconfig", folder.resolve("missing").toString());

    assertThat(ControlPlaneSelector.start()).isInstanceOf(Outcome.Absent.class);
  }

  @Test
  void skipsTestsWithoutControlPlane() {
    set("control-plane.required", "false");

    assertThat(MissingPrerequisite.controlPlane("no etcd"))
        .isInstanceOf(TestAbortedException.class);
  }

  @Test
  void failsIfRequiredControlPlaneIsMissing() {
    set("control-plane.required", "true");

    try {
      var _ = MissingPrerequisite.controlPlane("no etcd");
    } catch (AssertionFailedError failure) {
      assertThat(failure).hasMessageContaining("required").hasMessageContaining("no etcd");
      return;
    }
    throw new AssertionError("expected a failure, because a control plane is required");
  }

  private void set(String name, String value) {
    before.putIfAbsent(name, Optional.ofNullable(System.getProperty(name)));
    System.setProperty(name, value);
  }
}
