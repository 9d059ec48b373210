package io.acko.bootstrap.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.acko.adapters.testkit.controlplane.AuditEntry;
import io.acko.adapters.testkit.controlplane.AuditLog;
import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.WithControlPlane;
import io.acko.adapters.testkit.kubelet.PodHooks;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests restart operations on an in-memory cluster under client load. */
@WithControlPlane
class OperationEndToEndTest {
  private static final String NAME = ClusterUnderLoad.NAME;

  @Test
  void restartsEveryPodOnceAndReportsCompletion(ControlPlane controlPlane)
      throws InterruptedException {
    try (OperatorFixture rig =
            OperatorFixture.withAcceleratedTiming(controlPlane, PodHooks.none());
        ClusterUnderLoad cluster = ClusterUnderLoad.start(rig, ClusterUnderLoad.yaml())) {
      AuditLog.Mark begin = controlPlane.auditLog().mark();
      long written = cluster.writes.acknowledged();

      cluster.change(asking("{kind: WarmRestart, id: warm}"));
      cluster.awaitConverged();

      assertThat(cluster.pods.recreations())
          .isEqualTo(Map.of("memory-3-0-0", 1, "memory-3-0-1", 1, "memory-3-0-2", 1));
      assertThat(cluster.pods.minAvailable()).isEqualTo(2);
      assertThat(taken(rig, begin)).containsExactly("memory-3-0-2", "memory-3-0-1", "memory-3-0-0");
      assertThat(rig.status(NAME, "operationStatus", "phase")).isEqualTo("Completed");
      assertThat(rig.status(NAME, "operationStatus", "id")).isEqualTo("warm");
      assertThat(rig.status(NAME, "operationStatus", "message")).contains("no warm restart");
      assertThat(rig.status(NAME, "pods", "memory-3-0-1", "lastRestartReason"))
          .isEqualTo("WarmRestart");
      cluster.assertServedThroughout(written);

      IdleAssertions.assertNoWrites(rig);
      assertThat(taken(rig, begin)).hasSize(3);
    }
  }

  @Test
  void cancelledOperationRestartsNoMorePods(ControlPlane controlPlane) throws InterruptedException {
    try (OperatorFixture rig =
            OperatorFixture.withAcceleratedTiming(controlPlane, PodHooks.none());
        ClusterUnderLoad cluster = ClusterUnderLoad.start(rig, ClusterUnderLoad.yaml())) {
      long written = cluster.writes.acknowledged();

      cluster.change(asking("{kind: PodRestart, id: cold}"));
      await("the first recreated pod")
          .atMost(OperatorFixture.TIMEOUT)
          .until(() -> cluster.pods.recreations().get("memory-3-0-2") == 1);
      rig.applyText(asking(""));
      cluster.awaitConverged();
      IdleAssertions.advance(rig, 5);

      assertThat(cluster.pods.recreations())
          .isEqualTo(Map.of("memory-3-0-0", 0, "memory-3-0-1", 0, "memory-3-0-2", 1));
      assertThat(rig.cluster(NAME).<Object>get("status", "operationStatus")).isNull();
      cluster.assertServedThroughout(written);
    }
  }

  private static String asking(String operation) {
    return ClusterUnderLoad.yaml("  size: 3\n", "  size: 3\n  operations: [" + operation + "]\n");
  }

  private static List<String> taken(OperatorFixture rig, AuditLog.Mark since) {
    return rig.writes(since).stream()
        .filter(AuditEntry::isPodRemoval)
        .map(AuditEntry::name)
        .toList();
  }
}
