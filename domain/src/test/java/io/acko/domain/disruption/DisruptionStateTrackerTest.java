package io.acko.domain.disruption;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Doc;
import io.acko.domain.TestCluster;
import io.acko.domain.disruption.tracking.DisruptionStateTracker;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.status.DisruptionState;
import io.acko.domain.status.PersistedOperatorState;
import io.acko.domain.status.StableClusterSnapshot;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class DisruptionStateTrackerTest {

  private static PersistedOperatorState follow(TestCluster cluster) {
    return DisruptionStateTracker.update(cluster.observed(), cluster.now()).operatorState();
  }

  @Test
  void remainingRackIsNotStableAfterTheOtherStatefulSetWasDeleted() {
    JsonObject racks = Doc.of("{rackConfig: {racks: [{id: 1}, {id: 2}]}}");
    TestCluster twoRacks =
        TestCluster.stable(ClusterSpec.read(TestCluster.spec(4).document().overlaidBy(racks)));
    twoRacks.withoutObject(twoRacks.observed().names().statefulSet(2));
    twoRacks.without("demo-2-0").without("demo-2-1").joined("B0B");

    DisruptionState state =
        DisruptionStateTracker.update(twoRacks.observed(), twoRacks.now())
            .operatorState()
            .disruption();

    assertThat(state.lastStable().orElseThrow().pods()).hasSize(4);
    assertThat(state.lostNodes()).containsOnlyKeys("demo-2-0", "demo-2-1");
  }

  @Test
  void idleClusterChangesNothing() {
    TestCluster cluster = TestCluster.stable(3);
    for (int hour = 0; hour < 48; hour++) {
      assertThat(follow(cluster.later(Duration.ofHours(1)))).isEqualTo(cluster.operatorState());
    }
  }

  @Test
  void recordsFirstStableStateWithPods() {
    StableClusterSnapshot stable =
        follow(TestCluster.fresh(TestCluster.spec(3))).disruption().lastStable().orElseThrow();
    assertThat(stable.clusterKey()).isEqualTo(TestCluster.KEY);
    assertThat(stable.pods()).containsOnlyKeys("demo-0-0", "demo-0-1", "demo-0-2");
  }

  @Test
  void clusterWithoutNodesIsNeverStable() {
    TestCluster cluster = TestCluster.fresh(TestCluster.spec(1)).allowDataLoss("test");
    cluster.without("demo-0-0");
    assertThat(follow(cluster)).isEqualTo(PersistedOperatorState.EMPTY);
    cluster.allowDataLoss("test").replicas("demo-0", 0);
    assertThat(follow(cluster)).isEqualTo(PersistedOperatorState.EMPTY);
  }

  @ParameterizedTest
  @EnumSource(names = {"ABSENT", "ENDED", "RUNNING", "UNKNOWN"})
  void unreadyNodeStaysLostUntilStableUnderNewKey(ServerContainerState state) {
    TestCluster cluster = TestCluster.stable(3);
    cluster.pod("demo-0-1").server(state);
    cluster.operatorState(follow(cluster));
    assertThat(cluster.operatorState().disruption().lostNodes()).containsOnlyKeys("demo-0-1");

    cluster.addPod("demo-0-1", 0, TestCluster.KEY);
    assertThat(follow(cluster).disruption().lostNodes())
        .as("stale response")
        .containsOnlyKeys("demo-0-1");
    cluster.joined("5EEE");
    cluster.pod("demo-0-0").responses().set("statistics/migrate_partitions_remaining", "7");
    assertThat(follow(cluster).disruption().lostNodes())
        .as("still migrating")
        .containsOnlyKeys("demo-0-1");
    cluster.joined("5EEE");
    assertThat(follow(cluster).disruption().lostNodes()).isEmpty();
    assertThat(follow(cluster).disruption().lastStable().orElseThrow().clusterKey())
        .isEqualTo("5EEE");
  }

  @Test
  void recordsConsecutiveLossesDespiteZeroCounters() {
    TestCluster cluster = TestCluster.stable(3);
    cluster.without("demo-0-1").joined("A1");
    cluster.operatorState(follow(cluster));
    cluster.addPod("demo-0-1", 0, "A2");
    cluster.without("demo-0-2").joined("A2");
    cluster.operatorState(follow(cluster));
    assertThat(cluster.operatorState().disruption().lostNodes())
        .containsOnlyKeys("demo-0-1", "demo-0-2");
  }

  @Test
  void probeFailureAloneIsNoLastingLoss() {
    TestCluster cluster = TestCluster.stable(3);
    cluster.pod("demo-0-1").server(ServerContainerState.RUNNING);
    cluster.operatorState(follow(cluster));
    assertThat(cluster.operatorState().disruption().lostNodes()).containsOnlyKeys("demo-0-1");
    cluster.pod("demo-0-1").server(ServerContainerState.READY);
    assertThat(follow(cluster).disruption().lostNodes())
        .as("same process and cluster key")
        .isEmpty();
  }

  @Test
  void detectsUnobservedContainerRestart() {
    TestCluster cluster = TestCluster.stable(3);
    cluster.pod("demo-0-1").responses().set("statistics/uptime", "5");
    cluster.pod("demo-0-1").responses().set("statistics/migrate_partitions_remaining", "9");
    assertThat(follow(cluster).disruption().lostNodes()).containsOnlyKeys("demo-0-1");
  }

  @Test
  void detectsUnobservedPodReplacement() {
    TestCluster cluster = TestCluster.stable(3);
    cluster.addPod("demo-0-1", 0, TestCluster.KEY);
    assertThat(follow(cluster).disruption().lostNodes()).containsOnlyKeys("demo-0-1");
  }

  @Test
  void unreachableNodeIsLostWhenClusterKeyChanges() {
    TestCluster cluster = TestCluster.stable(3);
    cluster.pod("demo-0-1").unreachable();
    assertThat(follow(cluster).disruption().lostNodes()).as("may be a network problem").isEmpty();
    cluster.joined("5EEE");
    cluster.pod("demo-0-1").unreachable();
    assertThat(follow(cluster).disruption().lostNodes()).containsOnlyKeys("demo-0-1");
  }

  @Test
  void recordsLossOnlyOnce() {
    TestCluster cluster = TestCluster.stable(3);
    cluster.pod("demo-0-1").down("OOMKilled");
    cluster.operatorState(follow(cluster));
    for (int i = 0; i < 10; i++) {
      assertThat(follow(cluster.later(Duration.ofMinutes(1)))).isEqualTo(cluster.operatorState());
    }
  }

  /** Otherwise the stable time would be a day ahead and block drains until then. */
  @Test
  void resetsStableTimeAfterClockIsSetBack() {
    TestCluster cluster = TestCluster.stable(3).later(Duration.ofDays(-1));
    assertThat(follow(cluster).disruption().lastStable().orElseThrow().since())
        .isEqualTo(cluster.now());
  }

  @Test
  void dropsUnrenewedCurrentDisruption() {
    TestCluster cluster = TestCluster.stable(3);
    cluster.withSpec(TestCluster.changed(cluster.spec())).reconcile();
    assertThat(cluster.operatorState().journal().current()).isPresent();
    assertThat(cluster.context().withRecordedCancelled().journal().current())
        .isEqualTo(Optional.empty());
    cluster.pod("demo-0-2").terminating();
    assertThat(cluster.context().withRecordedCancelled().journal().current()).isPresent();
  }
}
