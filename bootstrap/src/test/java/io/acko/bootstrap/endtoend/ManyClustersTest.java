package io.acko.bootstrap.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.acko.adapters.testkit.aerospike.ServerBehaviour;
import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.WithControlPlane;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs twelve clusters, one of which has Aerospike nodes that accept connections but never respond.
 */
@WithControlPlane
class ManyClustersTest {
  private static final int CLUSTERS = 12;

  @Test
  @Tag("F152")
  void unresponsiveClusterDoesNotBlockOthers(ControlPlane controlPlane) throws IOException {
    String sample =
        Files.readString(Path.of("samples/memory-3.yaml"))
            .replace("size: 3", "size: 1")
            .replace("replication-factor: 2", "replication-factor: 1");
    try (OperatorFixture rig =
        OperatorFixture.withDefaultDelays(
            controlPlane,
            pod ->
                pod.getMetadata().getName().startsWith("many-0-")
                    ? new ServerBehaviour.Mute()
                    : new ServerBehaviour.Normal())) {
      rig.applyText(sample.replace("memory-3", "many-0"));
      rig.awaitStatus(
          "many-0",
          "unresponsive Aerospike nodes",
          r -> r.status("many-0", "phaseReason").contains("do not respond"));

      for (int i = 1; i < CLUSTERS; i++) {
        rig.applyText(sample.replace("memory-3", "many-" + i));
      }
      await()
          .atMost(OperatorFixture.TIMEOUT)
          .pollInterval(Duration.ofMillis(500))
          .until(
              () ->
                  rig.clusters().inNamespace(rig.namespace.name()).list().getItems().stream()
                          .filter(cluster -> "Completed".equals(cluster.get("status", "phase")))
                          .count()
                      >= CLUSTERS - 1);
      assertThat(rig.status("many-0", "phase")).isEqualTo("InProgress");
    }
  }
}
