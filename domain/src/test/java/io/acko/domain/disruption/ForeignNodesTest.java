package io.acko.domain.disruption;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.TestCluster;
import io.acko.domain.disruption.checks.DisruptionGuard;
import io.acko.domain.disruption.checks.SafetyResult;
import io.acko.domain.disruption.facts.ForeignNodes;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.plan.ClusterEvent;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.Condition;
import io.acko.domain.status.ConditionType;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ForeignNodesTest {

  private static TestCluster changed() {
    TestCluster cluster = TestCluster.stable(3);
    return cluster.withSpec(TestCluster.changed(cluster.spec()));
  }

  /** Makes all nodes report a stable cluster with one extra member. */
  private static TestCluster joinedByAnother(TestCluster cluster) {
    for (String pod : cluster.podNames()) {
      cluster
          .pod(pod)
          .responses()
          .set("statistics/cluster_size", "4")
          .set("statistics/cluster_key", "5EEE")
          .set("namespace/test/ns_cluster_size", "4")
          .set("cluster-stable", "ERROR:7:cluster not specified size");
    }
    return cluster;
  }

  /** Both nodes with the duplicate ID are excluded, and the other two form a cluster. */
  private static TestCluster withATwinOfTheFirst(TestCluster cluster) {
    cluster.joined("5EEE");
    for (String pod : cluster.podNames()) {
      boolean orphan = pod.equals("demo-0-0");
      cluster
          .pod(pod)
          .responses()
          .set("statistics/cluster_size", orphan ? "0" : "2")
          .set("statistics/cluster_key", orphan ? "0" : "5EEE")
          .set("statistics/cluster_is_member", String.valueOf(!orphan))
          .set("statistics/cluster_integrity", String.valueOf(!orphan))
          .set("statistics/cluster_duplicate_nodes", orphan ? "A1" : "null")
          .set("cluster-stable", "ERROR:7:cluster not specified size");
    }
    return cluster;
  }

  private static void restartsNoPod(TestCluster cluster) {
    for (int i = 0; i < 40; i++) {
      assertThat(cluster.reconcile().plan().steps()).noneMatch(WriteStep::disrupts);
      cluster.later(Duration.ofSeconds(30));
    }
  }

  private static String held(TestCluster cluster) {
    Condition held = cluster.status().condition(ConditionType.DISRUPTION_BLOCKED).orElseThrow();
    return held.status() + " " + held.reason() + " " + held.message();
  }

  @Test
  void foreignMemberIsReportedAndBlocksDisruptions() {
    TestCluster cluster = joinedByAnother(changed());
    restartsNoPod(cluster);
    assertThat(held(cluster))
        .startsWith("TRUE ClusterSize")
        .contains("cluster size 4, but the cluster has 3 pods", "a foreign Aerospike node");
  }

  @Test
  void duplicateNodeIdIsReportedAndBlocksDisruptions() {
    TestCluster cluster = withATwinOfTheFirst(changed());
    restartsNoPod(cluster);
    assertThat(held(cluster))
        .startsWith("TRUE DuplicateNodeId")
        .contains(
            "demo-0-0 detects two Aerospike nodes with the same node-id",
            "not a pod of this cluster");
  }

  /** Without a pending disruption, users look only at the phase. */
  @Test
  void reportsForeignNodesInIdleCluster() {
    TestCluster joined = joinedByAnother(TestCluster.stable(3));
    joined.reconcile();
    assertThat(joined.status().phaseReason()).contains("a foreign Aerospike node");
    TestCluster twin = withATwinOfTheFirst(TestCluster.stable(3));
    twin.reconcile();
    assertThat(twin.status().phaseReason())
        .contains("two Aerospike nodes with the same node-id", "(A1)");
    assertThat(twin.status().phase()).isNotEqualTo(Optional.of(ClusterPhase.COMPLETED));
  }

  @Test
  void unknownDuplicateIdsBlockDisruptions() {
    TestCluster cluster = TestCluster.stable(3);
    cluster.pod("demo-0-1").responses().omit("statistics/cluster_duplicate_nodes");
    assertThat(DisruptionGuard.checkStable(cluster.safety()))
        .isInstanceOf(SafetyResult.Unsafe.class);
  }

  /** The other nodes still count it for some seconds. */
  @Test
  void recentlyRemovedMemberIsNotForeign() {
    TestCluster cluster = TestCluster.stable(4);
    cluster.without("demo-0-3").reconcile();
    assertThat(ForeignNodes.detect(cluster.observed(), cluster.operatorState(), cluster.now()))
        .isEmpty();
  }

  @Test
  void foreignMemberIsReportedWhileAPodIsRestarted() {
    TestCluster cluster = TestCluster.stable(3);
    cluster.pod("demo-0-2").terminating();
    cluster.reconcile();

    joinedByAnother(cluster).later(Duration.ofSeconds(1)).reconcile();

    assertReported(cluster);
  }

  @Test
  void foreignMemberIsReportedWhilePaused() {
    TestCluster cluster = joinedByAnother(TestCluster.stable(3));

    cluster
        .withUnappliedSpec(
            ClusterSpec.read(cluster.spec().document().with("paused", JsonValue.of(true))))
        .reconcile();

    assertReported(cluster);
  }

  @Test
  void foreignMemberInPlaceOfAnUnschedulablePodIsReported() {
    TestCluster cluster = TestCluster.fresh(TestCluster.spec(3));
    cluster.pod("demo-0-2").down("Unschedulable").server(ServerContainerState.ABSENT);

    cluster.reconcile();

    assertReported(cluster);
  }

  private static void assertReported(TestCluster cluster) {
    assertThat(cluster.status().phaseReason()).contains("a foreign Aerospike node");
    assertThat(cluster.status().trueCondition(ConditionType.DATA_AT_RISK).map(Condition::reason))
        .contains("ForeignNode");
    assertThat(cluster.lastResult().events())
        .extracting(ClusterEvent::reason)
        .contains("ForeignNode");
    cluster.later(Duration.ofSeconds(1)).reconcile();
    assertThat(cluster.lastResult().events())
        .extracting(ClusterEvent::reason)
        .doesNotContain("ForeignNode");
  }
}
