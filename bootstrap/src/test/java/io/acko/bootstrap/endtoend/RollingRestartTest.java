package io.acko.bootstrap.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.acko.adapters.testkit.controlplane.AuditEntry;
import io.acko.adapters.testkit.controlplane.AuditLog;
import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.WithControlPlane;
import io.acko.adapters.testkit.kubelet.PodHooks;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Restarts a three-node in-memory cluster under client load. */
@WithControlPlane
class RollingRestartTest {
  private static final String OTHER_IMAGE = "aerospike:ce-8.1.2.6";

  @Test
  @Tag("B115")
  void restartsOnePodAtATimeWithoutDataLoss(ControlPlane controlPlane) throws InterruptedException {
    try (OperatorFixture rig =
            OperatorFixture.withAcceleratedTiming(controlPlane, PodHooks.none());
        ClusterUnderLoad cluster = ClusterUnderLoad.start(rig, ClusterUnderLoad.yaml())) {
      AuditLog.Mark begin = controlPlane.auditLog().mark();
      long written = cluster.writes.acknowledged();

      cluster.change(ClusterUnderLoad.yaml("aerospike:ce-8.1.2.5", OTHER_IMAGE));
      cluster.awaitConverged();
      assertThat(cluster.pods.recreations())
          .isEqualTo(Map.of("memory-3-0-0", 1, "memory-3-0-1", 1, "memory-3-0-2", 1));
      assertThat(cluster.pods.minAvailable()).isEqualTo(2);
      assertThat(rig.client.pods().inNamespace(rig.namespace.name()).list().getItems())
          .extracting(RollingRestartTest::image)
          .containsOnly(OTHER_IMAGE);
      List<AuditEntry> taken = taken(rig, begin);
      assertThat(taken)
          .extracting(AuditEntry::name)
          .containsExactly("memory-3-0-2", "memory-3-0-1", "memory-3-0-0");
      cluster.assertServedThroughout(written);
    }
  }

  /** Proves that the test above can detect data loss. */
  @Test
  void detectsDataLossWhenTwoNodesStopTogether(ControlPlane controlPlane)
      throws InterruptedException {
    try (OperatorFixture rig = OperatorFixture.withRealisticTiming(controlPlane, PodHooks.none());
        ClusterUnderLoad cluster = ClusterUnderLoad.start(rig, ClusterUnderLoad.yaml());
        StabilityRecorder rest = new StabilityRecorder(rig, 3)) {
      rest.awaitAfter(Instant.MIN);
      Instant before = Instant.now();

      rig.machines.kubelet().crash(rig.namespace.name(), "memory-3-0-0");
      rig.machines.kubelet().crash(rig.namespace.name(), "memory-3-0-1");
      rest.awaitAfter(before);

      assertThat(cluster.pods.minAvailable()).isLessThanOrEqualTo(1);
      assertThatThrownBy(cluster.writes::assertNothingLost)
          .hasMessageContaining("acknowledged and lost");
    }
  }

  private static List<AuditEntry> taken(OperatorFixture rig, AuditLog.Mark since) {
    return rig.writes(since).stream().filter(AuditEntry::isPodRemoval).toList();
  }

  private static String image(Pod pod) {
    return pod.getSpec().getContainers().getFirst().getImage();
  }
}
