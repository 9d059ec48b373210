package io.acko.bootstrap.endtoend;

import static io.acko.bootstrap.endtoend.OperatorFixture.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.WithControlPlane;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that the Eviction API blocks a second drain during migrations (B001). */
@WithControlPlane
class DrainEndToEndTest {

  @Test
  @Tag("B001")
  void blocksSecondEvictionUntilMigrationsFinish(ControlPlane controlPlane)
      throws InterruptedException {
    try (OperatorFixture rig = OperatorFixture.withSlowMigrations(controlPlane);
        ClusterUnderLoad cluster = ClusterUnderLoad.start(rig, ClusterUnderLoad.yaml());
        StabilityRecorder rest = new StabilityRecorder(rig, 3)) {
      long written = cluster.writes.acknowledged();
      cluster.pods.reset();
      await("the PDB to allow an eviction")
          .atMost(TIMEOUT)
          .until(() -> evicted(rig, "memory-3-0-2"));
      Instant drained = Instant.now();
      await("the new pod")
          .atMost(TIMEOUT)
          .until(() -> cluster.pods.recreations().get("memory-3-0-2") == 1);

      AtomicInteger rejected = new AtomicInteger();
      await("eviction of the second pod")
          .atMost(TIMEOUT)
          .until(
              () -> {
                boolean gone = evicted(rig, "memory-3-0-1");
                rejected.addAndGet(gone ? 0 : 1);
                return gone;
              });

      assertThat(rejected).as("denied while the new pod receives its data").hasPositiveValue();
      assertThat(rest.before(Instant.now()))
          .as("stable at the time of the eviction")
          .hasValueSatisfying(begin -> assertThat(begin).isAfter(drained));
      await("the replacement of the second pod")
          .atMost(TIMEOUT)
          .until(() -> cluster.pods.recreations().get("memory-3-0-1") == 1 && ready(rig) == 3);
      cluster.awaitConverged();
      cluster.assertServedThroughout(written);
    }
  }

  private static boolean evicted(OperatorFixture rig, String pod) {
    return rig.client.pods().inNamespace(rig.namespace.name()).withName(pod).evict();
  }

  private static long ready(OperatorFixture rig) {
    return rig.client.pods().inNamespace(rig.namespace.name()).list().getItems().stream()
        .filter(PodWatch::isReady)
        .count();
  }
}
