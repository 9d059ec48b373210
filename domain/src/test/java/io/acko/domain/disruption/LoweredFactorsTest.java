package io.acko.domain.disruption;

import static io.acko.domain.disruption.PersistentClusters.MIGRATIONS;
import static io.acko.domain.disruption.PersistentClusters.edited;
import static io.acko.domain.disruption.PersistentClusters.migrating;
import static io.acko.domain.disruption.PersistentClusters.pods;
import static io.acko.domain.disruption.PersistentClusters.records;
import static io.acko.domain.disruption.PersistentClusters.recovered;
import static io.acko.domain.disruption.PersistentClusters.spec;
import static io.acko.domain.disruption.PersistentClusters.stable;
import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.TestCluster;
import io.acko.domain.disruption.checks.DisruptionGuard;
import io.acko.domain.disruption.checks.SafetyCheck;
import io.acko.domain.disruption.facts.DeferredFactors;
import io.acko.domain.disruption.facts.DisruptionRequest;
import io.acko.domain.disruption.facts.MinClusterSize;
import io.acko.domain.disruption.facts.RequiredMembers;
import io.acko.domain.disruption.records.NamespaceRecords;
import io.acko.domain.policy.safety.CapacityGuardPolicy;
import org.junit.jupiter.api.Test;

/** Tests which replication factor counts while the user changes it. */
class LoweredFactorsTest {
  private static final String FACTOR = "namespace/test/replication-factor";

  @Test
  void minimumFollowsAFactorThatIsLoweredWhileAPodIsAway() {
    TestCluster cluster = lowered(4, "3");

    assertThat(RequiredMembers.of(cluster.safety()))
        .contains(new RequiredMembers(pods("0 1 2"), 2));
  }

  @Test
  void loweredFactorStillCountsWhenNoServerReportsIt() {
    TestCluster cluster = lowered(4, "3");

    cluster.reporting(FACTOR, "3").withHistoryUpdated();
    assertThat(records(cluster).couldHoldAllCopies(pods("0 1"))).as("raised again").isTrue();
    cluster.podNames().forEach(cluster::without);
    assertThat(RequiredMembers.of(cluster.withHistoryUpdated().safety()))
        .as("all stopped")
        .contains(new RequiredMembers(pods("0 1 2"), 2));
  }

  @Test
  void serverThatCannotJoinDropsNoReplicas() {
    TestCluster cluster = stable(4, 3);
    cluster
        .pod("demo-0-3")
        .responses()
        .set(FACTOR, "1")
        .set("namespace/test/effective_replication_factor", "0");

    assertThat(minimum(cluster)).isEqualTo(2);
  }

  @Test
  void clusterDoesNotWaitForPodsThatLeftWhileTheFactorWasHigher() {
    TestCluster cluster = lowered(5, "3 4");
    assertThat(RequiredMembers.of(cluster.safety()))
        .contains(new RequiredMembers(pods("0 1 2"), 3));
    assertThat(cluster.operatorState().possibleDataLoss()).isEmpty();

    recovered(cluster.withCopies(2), "A2");

    assertThat(minimum(cluster)).isEqualTo(2);
  }

  @Test
  void clusterWaitsForPodsThatHadAllCopiesAtTheHigherFactor() {
    assertThat(records(lowered(5, "2 3 4")).holders()).hasSize(5);
  }

  @Test
  void lowerFactorAppliesToAPodThatMayHaveLeftAfterTheChange() {
    TestCluster cluster = stable(5, 3).without("demo-0-4");
    migrating(cluster, "A1");

    cluster.without("demo-0-3").joined("A2").reporting(MIGRATIONS, "7").reporting(FACTOR, "2");

    assertThat(RequiredMembers.of(cluster.withHistoryUpdated().safety()))
        .contains(new RequiredMembers(pods("0 1 2 3"), 3));
    assertThat(records(cluster).couldHoldAllCopies(pods("2 3"))).isTrue();
    assertThat(records(cluster).couldHoldAllCopies(pods("2 4"))).isFalse();
  }

  @Test
  void protectedNamespaceWithTheFewestReplicasDecides() {
    String namespaces =
        """
        {aerospikeConfig: {namespaces: [
          {name: test, replication-factor: 3, storage-engine: {type: device, file: /opt/aerospike/data/a, filesize: 1G}},
          {name: two, replication-factor: 2, storage-engine: {type: device, file: /opt/aerospike/data/b, filesize: 1G}}]}}
        """;
    TestCluster cluster =
        TestCluster.stable(edited(spec(5, 3), namespaces)).withCopies(3).joined("A1");
    cluster
        .podNames()
        .forEach(
            pod -> cluster.pod(pod).responses().namespace("two", 2).set("namespaces", "test;two"));
    cluster.withPvcs().podNames().forEach(cluster::without);

    assertThat(cluster.safety().records().protectedByMinimum())
        .extracting(NamespaceRecords::name)
        .containsExactly("test", "two");
    assertThat(MinClusterSize.of(cluster.safety()).size()).isEqualTo(4);
  }

  @Test
  void allPodsAreRequiredUntilAFactorThatWasRaisedFromOneHasItsReplicas() {
    TestCluster cluster = raisedFromOne();
    assertThat(minimum(cluster)).isEqualTo(4);

    recovered(cluster, "A1");

    assertThat(minimum(cluster)).isEqualTo(3);
  }

  @Test
  void factorThatWasRaisedFromOneStillCountsWhenNoServerReportsIt() {
    TestCluster cluster = raisedFromOne();

    cluster.podNames().forEach(cluster::without);

    assertThat(minimum(cluster)).isEqualTo(4);
  }

  @Test
  void serverThatCannotJoinDoesNotEndTheProtectionOfARaisedFactor() {
    TestCluster cluster = raisedFromOne();

    cluster
        .pod("demo-0-3")
        .responses()
        .set(FACTOR, "1")
        .set("namespace/test/effective_replication_factor", "0");

    assertThat(minimum(cluster)).isEqualTo(4);
  }

  @Test
  void factorOfOneGetsNoMinimumUntilTheServersHaveAHigherOne() {
    TestCluster cluster = stable(4, 1).withSpec(spec(4, 2));
    assertThat(minimum(cluster)).as("only in the ConfigMap").isEqualTo(1);

    cluster = stable(4, 1).withUnappliedSpec(spec(4, 2));
    cluster.podNames().forEach(cluster::without);
    assertThat(minimum(cluster)).as("only in the spec, and all stopped").isEqualTo(1);
  }

  @Test
  void minimumEndsAsSoonAsOneMemberHasTheFactorOne() {
    TestCluster cluster = stable(4, 2);

    cluster.pod("demo-0-0").responses().set(FACTOR, "1");

    assertThat(minimum(cluster)).isEqualTo(1);
  }

  @Test
  void editThatReducesRoomWaitsWhileALowerFactorIsPostponed() {
    TestCluster cluster = stable(3, 2).without("demo-0-2");
    migrating(cluster, "A1");
    cluster.withUnappliedSpec(spec(3, 1)).reconcile();
    assertThat(DeferredFactors.of(cluster.safety())).containsEntry("test", 2);

    String tighter =
        """
        {aerospikeConfig: {namespaces: [{name: test, replication-factor: 1, storage-engine: {
          type: device, file: /opt/aerospike/data/test.dat, filesize: 4294967296, stop-writes-used-pct: 20}}]}}
        """;
    cluster.addPod("demo-0-2", 0, "A2");
    cluster.joined("A2").reporting(MIGRATIONS, "7").withUnappliedSpec(edited(spec(3, 1), tighter));

    assertThat(new CapacityGuardPolicy().evaluate(cluster.context()).toString())
        .contains("The spec waits for a stable cluster");
  }

  @Test
  void factorThatTheSameEditLowersDoesNotBlockAScaleDown() {
    TestCluster cluster = stable(3, 3).withUnappliedSpec(spec(2, 2));
    DisruptionRequest removal = DisruptionRequest.scaleDown("demo-0", 3, "demo-0-2");

    assertThat(DisruptionGuard.check(cluster.safety(), removal).toString())
        .doesNotContain(SafetyCheck.ENOUGH_NODES.name());
  }

  /** Returns a cluster whose factor was lowered from 3 to 2 while these pods were away. */
  private static TestCluster lowered(int size, String away) {
    TestCluster cluster = stable(size, 3);
    pods(away).forEach(cluster::without);
    migrating(cluster, "A1");
    return cluster.reporting(FACTOR, "2").withHistoryUpdated();
  }

  /** Returns a cluster of four pods that is creating the second replica of its records. */
  private static TestCluster raisedFromOne() {
    TestCluster cluster = stable(4, 1).withSpec(spec(4, 2)).withCopies(2);
    migrating(cluster, "A1");
    return cluster;
  }

  private static int minimum(TestCluster cluster) {
    return MinClusterSize.of(cluster.withHistoryUpdated().safety()).size();
  }
}
