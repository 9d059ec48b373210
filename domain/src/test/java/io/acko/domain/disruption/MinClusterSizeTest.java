package io.acko.domain.disruption;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.TestCluster;
import io.acko.domain.disruption.facts.MinClusterSize;
import io.acko.domain.disruption.facts.RequiredMembers;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.ConditionType;
import io.acko.domain.status.Reason;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MinClusterSizeTest {
  private static final String RUNNING_VALUE = "service/min-cluster-size";
  private static final String MIGRATIONS = "statistics/migrate_partitions_remaining";
  private static final String PREFER_AVAILABILITY =
      "{aerospikeConfig: {service: {min-cluster-size: 1}}}";

  @ParameterizedTest
  @CsvSource({"3,2,2", "5,2,4", "5,3,3", "2,2,1", "3,1,1"})
  void isMembersMinusReplicasPlusOne(int pods, int replicas, int expected) {
    TestCluster cluster =
        stable(TestCluster.withReplicationFactor(Clusters.persistent(pods), replicas))
            .reporting("namespace/test/replication-factor", String.valueOf(replicas))
            .reporting("namespace/test/effective_replication_factor", String.valueOf(replicas));

    assertThat(minimum(cluster)).isEqualTo(expected);
  }

  @Test
  void doesNotApplyWhereItCannotProtectRecords() {
    assertThat(minimum(stable(Clusters.spec(3)))).as("in memory").isOne();
    assertThat(minimum(stable(edited("{lifecycle: {cacheNamespaces: [test]}}")))).isOne();
    assertThat(minimum(stable(edited("{podSpec: {podManagementPolicy: OrderedReady}}")))).isOne();
  }

  @Test
  void isLoweredOnlyWhenTheClusterHasRecovered() {
    TestCluster cluster = stable(Clusters.persistent(5));

    cluster.without("demo-0-4").joined("A1").reporting(MIGRATIONS, "7");
    assertThat(minimum(cluster)).isEqualTo(4);

    assertThat(minimum(cluster.reporting(MIGRATIONS, "0"))).isEqualTo(3);
    assertThat(minimum(cluster.without("demo-0-3").joined("A2"))).isEqualTo(2);
    assertThat(cluster.status().problem(Reason.RECORDS_UNAVAILABLE)).isEmpty();
    assertThat(cluster.operatorState().possibleDataLoss()).isEmpty();
  }

  @Test
  void clusterThatServesWithoutRecordsHasNotRecoveredAndIsReported() {
    TestCluster cluster = stable(Clusters.persistent(5));

    cluster.without("demo-0-4").without("demo-0-3").joined("A1");

    assertThat(minimum(cluster)).isEqualTo(4);
    assertThat(cluster.status().problem(Reason.RECORDS_MAY_BE_OVERWRITTEN)).isPresent();
  }

  @Test
  void restartsThatNoMinimumGuardedAreReportedAfterwards() {
    TestCluster cluster = stable(edited(PREFER_AVAILABILITY));
    cluster.podNames().forEach(pod -> cluster.pod(pod).restartContainer());

    cluster.joined("A1").reporting(RUNNING_VALUE, "1").reconcile();

    assertThat(cluster.status().problem(Reason.RECORDS_MAY_BE_OVERWRITTEN)).isPresent();
  }

  @Test
  void podThatHasJoinedStillCountsAfterItFails() {
    TestCluster cluster = stable(Clusters.persistent(3)).withSpec(Clusters.persistent(4));
    cluster.addPod("demo-0-3", 0, "A1");
    assertThat(minimum(cluster.withPvcs().joined("A1").reporting(MIGRATIONS, "7"))).isEqualTo(3);

    cluster.without("demo-0-3").joined("A2").reporting(MIGRATIONS, "7");

    assertThat(minimum(cluster)).isEqualTo(3);
  }

  @Test
  void podThatIsBeingRemovedDoesNotRaiseIt() {
    assertThat(
            minimum(
                stable(Clusters.persistent(5))
                    .withSpec(Clusters.persistent(4))
                    .scaledDownTo("demo-0", 4)))
        .isEqualTo(4);
  }

  @Test
  void higherValueOfTheSpecWaitsForTheNewPods() {
    ClusterSpec grown = edited("{size: 6, aerospikeConfig: {service: {min-cluster-size: 5}}}");

    assertThat(minimum(stable(Clusters.persistent(3)).withSpec(grown))).isEqualTo(3);
  }

  @Test
  void clusterWithRecordsIsProtectedBeforeItWasEverStable() {
    TestCluster cluster = TestCluster.stable(Clusters.persistent(5)).withPvcs();

    assertThat(minimum(cluster.status(ClusterStatus.NONE).without("demo-0-4").joined("A1")))
        .isEqualTo(3);
  }

  @Test
  void survivesTheLossOfTheStatus() {
    TestCluster cluster = stable(Clusters.persistent(5));

    cluster.without("demo-0-4").without("demo-0-3").status(ClusterStatus.NONE);

    assertThat(minimum(cluster)).isEqualTo(4);
  }

  @Test
  void outageNamesThePodsAndItsEditRestartsNone() {
    TestCluster cluster = stable(Clusters.persistent(3)).without("demo-0-1").without("demo-0-2");
    cluster
        .reporting("statistics/cluster_is_member", "false")
        .reporting(RUNNING_VALUE, "2")
        .reconcile();
    assertThat(cluster.status().problem(Reason.CLUSTER_INCOMPLETE).orElseThrow().message())
        .contains("1 of these pods: demo-0-1, demo-0-2");
    assertThat(cluster.status().trueCondition(ConditionType.AVAILABLE)).isEmpty();

    cluster.withSpec(edited(PREFER_AVAILABILITY));

    assertThat(MinClusterSize.of(cluster.safety()).corrections(cluster.observed()))
        .isEqualTo(Map.of("demo-0-0", 1));
    assertThat(cluster.safety().revisions().outdated()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"1, 4", "3, 0"})
  void memberThatWouldRefuseTheValueNeedsAllMembersButOne(String running, int corrected) {
    TestCluster cluster = stable(Clusters.persistent(4)).reporting(RUNNING_VALUE, running);
    RequiredMembers required = new RequiredMembers(cluster.podNames(), 4);

    assertThat(new MinClusterSize(5, Optional.of(required)).corrections(cluster.observed()))
        .hasSize(corrected)
        .allSatisfy((_, value) -> assertThat(value).isEqualTo(3));
  }

  @Test
  void nodeWithoutClusterIsNotTakenForEmpty() {
    TestCluster cluster =
        stable(Clusters.persistent(3))
            .status(ClusterStatus.NONE)
            .reporting("namespace/test/effective_replication_factor", "0")
            .reporting("namespace/test/master_objects", "0")
            .reporting("namespace/test/objects", "600");

    assertThat(
            cluster.observed().node("demo-0-0").flatMap(node -> node.masterObjects("test")).known())
        .isEmpty();
    assertThat(cluster.safety().neverFormed()).isFalse();
  }

  @Test
  void takeoverKeepsTheValueOfAnAdministrator() {
    TestCluster cluster = stable(Clusters.spec(3)).reporting(RUNNING_VALUE, "2");
    cluster.podNames().forEach(pod -> cluster.pod(pod).createdByAcko());

    assertThat(MinClusterSize.NONE.corrections(cluster.observed())).isEmpty();
  }

  private static TestCluster stable(ClusterSpec spec) {
    TestCluster cluster = TestCluster.stable(spec).withPvcs();
    cluster.reconcile();
    return cluster;
  }

  private static ClusterSpec edited(String patch) {
    return ClusterSpec.read(Clusters.persistent(3).document().overlaidBy(Doc.of(patch)));
  }

  private static int minimum(TestCluster cluster) {
    cluster.reconcile();
    return MinClusterSize.of(cluster.safety()).size();
  }
}
