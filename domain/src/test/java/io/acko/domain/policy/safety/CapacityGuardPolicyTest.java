package io.acko.domain.policy.safety;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.FullText;
import io.acko.domain.TestCluster;
import io.acko.domain.disruption.facts.DataLossOverride.Loss;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.status.Reason;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The nodes use 10% of their storage. */
class CapacityGuardPolicyTest {
  private static final String MEMORY_LIMIT =
      "{podSpec: {aerospikeContainer: {resources: {limits: {memory: %s}}}}}";
  private static final String SPEC =
      "{aerospikeConfig: {namespaces: [{name: test, replication-factor: 2, nsup-period: 5, storage-engine: {type: memory, data-size: 1G, %s}}]}}";

  @ParameterizedTest
  @CsvSource({
    "evict-used-pct: 6, SPEC_WOULD_LOSE_DATA",
    "stop-writes-used-pct: 6, INSUFFICIENT_CAPACITY"
  })
  void limitBelowTheUsageWaitsUntilTheUserConsents(String limit, Reason reason) {
    TestCluster cluster = edited(limit);

    assertThat(waitOf(cluster)).contains(reason);
    boolean evicts = reason == Reason.SPEC_WOULD_LOSE_DATA;
    cluster.accept(evicts ? Loss.STOPPED_WRITES : Loss.EVICTED_RECORDS, "test");
    assertThat(waitOf(cluster)).as("consent to the other outcome").contains(reason);
    cluster.accept(evicts ? Loss.EVICTED_RECORDS : Loss.STOPPED_WRITES, "test");
    assertThat(waitOf(cluster)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"evict-used-pct: 6, true", "stop-writes-used-pct: 6, false"})
  void onlyAnEvictionIsCalledDataLoss(String limit, boolean losesData) {
    PolicyResult.Wait wait =
        (PolicyResult.Wait) new CapacityGuardPolicy().evaluate(edited(limit).context());

    assertThat(FullText.of(wait.reason().problem()).contains("data loss")).isEqualTo(losesData);
  }

  @Test
  void noConsentIsOfferedForReplicasThatDoNotFit() {
    TestCluster cluster =
        overlaid(SPEC.formatted("stop-writes-used-pct: 60").replace("factor: 2", "factor: 3"));
    cluster.reporting("namespace/test/data_used_pct", "55");

    PolicyResult.Wait wait =
        (PolicyResult.Wait) new CapacityGuardPolicy().evaluate(cluster.context());

    assertThat(wait.reason().reason()).isEqualTo(Reason.INSUFFICIENT_CAPACITY);
    assertThat(FullText.of(wait.reason().problem())).doesNotContain("allow-data-loss");
  }

  @Test
  void limitAboveTheUsageIsApplied() {
    assertThat(waitOf(edited("evict-used-pct: 12"))).isEmpty();
  }

  @Test
  void newThresholdWaitsWhileTheUsageIsUnknown() {
    TestCluster cluster = edited("evict-used-pct: 60");
    cluster.podNames().forEach(pod -> cluster.pod(pod).unreachable());

    assertThat(waitOf(cluster)).contains(Reason.SPEC_WOULD_LOSE_DATA);
  }

  @Test
  void limitBelowTheUsageKeepsWaitingWhileNoServerResponds() {
    TestCluster cluster = edited("stop-writes-used-pct: 6");
    cluster.podNames().forEach(pod -> cluster.pod(pod).unreachable());
    cluster.reconcile();

    assertThat(cluster.observed().resource().isSpecAccepted()).isFalse();
    assertThat(waitOf(cluster)).contains(Reason.USAGE_UNKNOWN);
    assertThat(waitOf(cluster.accept(Loss.STOPPED_WRITES, "test"))).isEmpty();
  }

  @Test
  void editThatAddsRoomDoesNotWaitWhileNoServerResponds() {
    TestCluster cluster = edited("stop-writes-used-pct: 80");
    cluster.podNames().forEach(pod -> cluster.pod(pod).unreachable());

    assertThat(waitOf(cluster)).isEmpty();
  }

  @Test
  void lowerThresholdWaitsForTheUsageAlthoughAPodFails() {
    TestCluster cluster = edited("stop-writes-used-pct: 60");
    cluster.podNames().forEach(pod -> cluster.pod(pod).unreachable());
    cluster.pod("demo-0-2").down("CrashLoopBackOff");
    cluster.reconcile();

    assertThat(waitOf(cluster)).contains(Reason.USAGE_UNKNOWN);
  }

  @Test
  void lowerMemoryLimitKeepsWaitingForTheUsageWhenAPodFails() {
    TestCluster cluster = overlaid(MEMORY_LIMIT.formatted("3Gi"));
    cluster.podNames().forEach(pod -> cluster.pod(pod).unreachable());
    assertThat(waitOf(cluster)).contains(Reason.USAGE_UNKNOWN);

    cluster.pod("demo-0-2").down("CrashLoopBackOff");
    cluster.reconcile();
    assertThat(waitOf(cluster)).contains(Reason.USAGE_UNKNOWN);
    assertThat(new CapacityGuardPolicy().evaluate(cluster.context()))
        .asString()
        .contains("lower only its request");
  }

  @Test
  void higherMemoryLimitPassesInAnOutageButTakesNoTighterLimitAlong() {
    ClusterSpec limited = with(Clusters.persistent(3), MEMORY_LIMIT.formatted("3Gi"));
    TestCluster cluster = TestCluster.stable(limited).withPvcs();
    cluster.status(cluster.status().withAppliedSpec(limited.document())).reconcile();
    cluster.podNames().forEach(pod -> cluster.pod(pod).down("OOMKilled"));
    cluster.reconcile();
    ClusterSpec cure = with(limited, MEMORY_LIMIT.formatted("6Gi"));

    assertThat(waitOf(cluster.withUnappliedSpec(cure))).isEmpty();

    String fuller =
        "{aerospikeConfig: {namespaces: [{name: test, replication-factor: 2, storage-engine: {type: device, file: /opt/aerospike/data/test.dat, filesize: 4294967296, stop-writes-used-pct: 6}}]}}";
    assertThat(waitOf(cluster.withUnappliedSpec(with(cure, fuller))))
        .contains(Reason.USAGE_UNKNOWN);
  }

  @Test
  void limitOfOneRackKeepsWaitingWhileThatRackIsDown() {
    String racks = "{rackConfig: {racks: [{id: 1}, {id: 2%s}]}}";
    TestCluster cluster = TestCluster.stable(with(TestCluster.spec(3), racks.formatted("")));
    cluster.reconcile();
    String own = SPEC.formatted("stop-writes-used-pct: 6");
    cluster.withUnappliedSpec(
        with(cluster.spec(), racks.formatted(", " + own.substring(1, own.length() - 1))));
    assertThat(waitOf(cluster)).contains(Reason.INSUFFICIENT_CAPACITY);

    cluster.pod("demo-2-0").down("CrashLoopBackOff");

    assertThat(waitOf(cluster.joined("AB1"))).contains(Reason.INSUFFICIENT_CAPACITY);
  }

  @Test
  void recordsInMemoryCountUntilEveryServerIsKnownToBeDown() {
    TestCluster cluster = edited("stop-writes-used-pct: 6");

    cluster.podNames().forEach(pod -> cluster.pod(pod).server(ServerContainerState.UNKNOWN));
    assertThat(waitOf(cluster)).contains(Reason.USAGE_UNKNOWN);

    cluster.podNames().forEach(pod -> cluster.pod(pod).down("OOMKilled"));
    assertThat(waitOf(cluster)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"evict-used-pct: 60", "stop-writes-used-pct: 60", "stop-writes-avail-pct: 10"})
  void editThatReducesRoomWaitsForAnAbsentPodAndForMigrations(String limit) {
    TestCluster migrating = edited(limit).reporting("statistics/migrate_partitions_remaining", "9");

    assertThat(waitOf(edited(limit))).isEmpty();
    assertThat(waitOf(drained(edited(limit)))).contains(Reason.AWAITING_STABLE_CLUSTER);
    assertThat(waitOf(migrating)).contains(Reason.AWAITING_STABLE_CLUSTER);
  }

  @Test
  void editDoesNotWaitWhileOnlyTheOperatorCanMakeTheFactorsEqual() {
    TestCluster cluster = edited("evict-used-pct: 60");
    cluster.pod("demo-0-0").responses().set("namespace/test/replication-factor", "3");

    assertThat(waitOf(cluster)).isEmpty();
  }

  @Test
  void editThatAddsRoomDoesNotWaitForAnAbsentPod() {
    assertThat(waitOf(drained(edited("stop-writes-used-pct: 80")))).isEmpty();
  }

  @Test
  void revertOfAnUnfinishedChangeDoesNotWaitForAnAbsentPod() {
    TestCluster cluster = edited("stop-writes-used-pct: 80");
    cluster.reconcile();
    assertThat(cluster.observed().resource().isSpecAccepted()).isTrue();

    assertThat(waitOf(drained(cluster).withSpec(TestCluster.spec(3)))).isEmpty();
  }

  /** Spread over all three nodes, the records of the remaining two would stay below 9%. */
  @ParameterizedTest
  @CsvSource({"60, false", "9, true"})
  void editThatMayRepairAPodIsJudgedByTheRemainingNodes(int threshold, boolean evicts) {
    TestCluster cluster = edited("evict-used-pct: " + threshold);
    cluster.pod("demo-0-2").down("CrashLoopBackOff");

    assertThat(waitOf(cluster.joined("AB1")))
        .isEqualTo(evicts ? Optional.of(Reason.SPEC_WOULD_LOSE_DATA) : Optional.empty());
  }

  private static TestCluster drained(TestCluster cluster) {
    cluster.pod("demo-0-2").server(ServerContainerState.ABSENT);
    return cluster.joined("AB1");
  }

  private static TestCluster edited(String limit) {
    return overlaid(SPEC.formatted(limit));
  }

  private static TestCluster overlaid(String edit) {
    TestCluster cluster = TestCluster.stable(3);
    cluster.reconcile();
    return cluster.withSpec(with(cluster.spec(), edit));
  }

  private static ClusterSpec with(ClusterSpec spec, String edit) {
    return ClusterSpec.read(spec.document().overlaidBy(Doc.of(edit)));
  }

  private static Optional<Reason> waitOf(TestCluster cluster) {
    return new CapacityGuardPolicy().evaluate(cluster.context()) instanceof PolicyResult.Wait wait
        ? Optional.of(wait.reason().reason())
        : Optional.empty();
  }
}
