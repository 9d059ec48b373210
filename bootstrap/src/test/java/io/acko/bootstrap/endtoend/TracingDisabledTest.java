package io.acko.bootstrap.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.WithControlPlane;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@WithControlPlane
class TracingDisabledTest {
  @Test
  void loadsNoOpenTelemetryClassWithoutACollector(ControlPlane controlPlane, @TempDir Path folder)
      throws IOException, InterruptedException {
    Path log = folder.resolve("classes.txt");
    try (OperatorFixture rig = new OperatorFixture(controlPlane)) {
      rig.stopOperator();
      try (OperatorProcess _ = OperatorProcess.start(rig, "-Xlog:class+load:file=" + log)) {
        rig.apply(Path.of("samples/memory-3.yaml"));
        await().atMost(OperatorFixture.TIMEOUT).until(() -> rig.isConverged("memory-3"));
      }
    }

    assertThat(Files.readAllLines(log))
        .anyMatch(line -> line.contains("] io.acko.application."))
        .noneMatch(line -> line.contains("] io.opentelemetry."));
  }
}
