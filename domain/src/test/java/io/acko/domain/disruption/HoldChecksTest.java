package io.acko.domain.disruption;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.FullText;
import io.acko.domain.TestCluster;
import io.acko.domain.disruption.checks.DisruptionGuard;
import io.acko.domain.disruption.checks.EvictionChecks;
import io.acko.domain.disruption.checks.FailedSafetyCheck;
import io.acko.domain.disruption.checks.SafetyCheck;
import io.acko.domain.disruption.checks.SafetyResult;
import io.acko.domain.disruption.facts.DataLossOverride.Loss;
import io.acko.domain.disruption.facts.DisruptionRequest;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.status.RestartReason;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When a hold of migrations lets a restart or a drain go ahead although a copy would not fit. */
class HoldChecksTest {
  private static final String POD = "demo-0-2";
  private static final DisruptionRequest RESTART =
      DisruptionRequest.restart(List.of(POD), RestartReason.MANUAL_RESTART);

  @Test
  void holdAllowsRestartAndDrainButNoRemoval() {
    TestCluster cluster = prepared(3, "{}");

    assertThat(blockers(cluster, RESTART)).isEmpty();
    assertThat(drains(cluster).evictableMembers(1)).isOne();
    assertThat(blockers(cluster, DisruptionRequest.scaleDown("demo-0", 3, POD)))
        .extracting(FailedSafetyCheck::check)
        .contains(SafetyCheck.ENOUGH_CAPACITY);
  }

  @Test
  void pdbStaysClosedWithoutAnAlarmUntilEveryPodIsTold() {
    TestCluster cluster = prepared(3, "{}");
    cluster.pod(POD).toldToHold(Duration.ZERO);

    assertThat(drains(cluster).evictableMembers(1)).isZero();
    assertThat(drains(cluster).refusal().map(FullText::of)).isEmpty();
  }

  @Test
  void oneOlderPodMakesTheStatusSayHowManyPodsToAdd() {
    TestCluster cluster = prepared(3, "{}");
    cluster.pod("demo-0-0").mounts();

    assertRefused(
        cluster, SafetyCheck.ENOUGH_CAPACITY, "this operator version", "raise spec.size to 5");
  }

  @ParameterizedTest
  @CsvSource({
    "'{lifecycle: {maxMigrationHold: 0s}}', maxMigrationHold",
    "'{podSpec: {terminationGracePeriodSeconds: 9}}', terminationGracePeriodSeconds"
  })
  void settingThatPreventsAHoldIsNamed(String spec, String field) {
    assertRefused(prepared(3, spec), SafetyCheck.ENOUGH_CAPACITY, field, "raise spec.size to 5");
  }

  @Test
  void evictionAtTheEndOfAHoldNeedsConsentOrACache() {
    assertRefused(evicting("{}"), SafetyCheck.NO_RECORDS_EVICTED, "evict-used-pct");
    assertThat(blockers(evicting("{}").accept(Loss.EVICTED_RECORDS, "test"), RESTART)).isEmpty();
    assertThat(blockers(evicting("{lifecycle: {cacheNamespaces: [test]}}"), RESTART)).isEmpty();
  }

  @Test
  void removalOfTheThresholdIsAdvisedUnlessARecordHasExpired() {
    String advice = "if no record has a TTL, remove evict-used-pct";
    assertRefused(evicting("{}"), SafetyCheck.NO_RECORDS_EVICTED, advice);

    TestCluster expiring = evicting("{}").reporting("namespace/test/expired_objects", "1");
    assertThat(blockers(expiring, RESTART).getFirst().message()).doesNotContain(advice);
  }

  @Test
  void holdWhoseEndWouldGetTheServersKilledIsNotReliedOn() {
    TestCluster cluster =
        prepared(3, "{podSpec: {aerospikeContainer: {resources: {limits: {memory: 1280Mi}}}}}")
            .reporting("namespace/test/data_used_pct", "68");

    assertRefused(cluster, SafetyCheck.ENOUGH_CAPACITY, "namespace test");
  }

  @Test
  void holdCoversOnlyOnePod() {
    TestCluster cluster =
        prepared(5, "{}")
            .reporting("namespace/test/replication-factor", "3")
            .reporting("namespace/test/effective_replication_factor", "3")
            .reporting("namespace/test/data_used_pct", "60");
    DisruptionRequest batch =
        DisruptionRequest.restart(List.of(POD, "demo-0-3"), RestartReason.MANUAL_RESTART);

    assertThat(blockers(cluster, batch))
        .extracting(FailedSafetyCheck::check)
        .contains(SafetyCheck.ENOUGH_CAPACITY);
    assertThat(drains(cluster).evictableMembers(2)).isOne();
  }

  private static void assertRefused(TestCluster cluster, SafetyCheck check, String... words) {
    List<FailedSafetyCheck> blockers = blockers(cluster, RESTART);
    assertThat(blockers).extracting(FailedSafetyCheck::check).containsExactly(check);
    assertThat(blockers.getFirst().message()).contains(words);
    assertThat(drains(cluster).evictableMembers(1)).isZero();
    assertThat(drains(cluster).refusal().map(FullText::of).orElseThrow()).contains(words);
  }

  private static TestCluster evicting(String spec) {
    return prepared(3, spec)
        .reporting("namespace/test/nsup-period", "5")
        .reporting("namespace/test/storage-engine.evict-used-pct", "65");
  }

  private static TestCluster prepared(int size, String spec) {
    return TestCluster.stable(
            ClusterSpec.read(Clusters.specDocument(size).overlaidBy(Doc.of(spec))))
        .withAgents()
        .toldToHold(Duration.ofMinutes(5))
        .reporting("namespace/test/data_used_pct", "55");
  }

  private static List<FailedSafetyCheck> blockers(TestCluster cluster, DisruptionRequest request) {
    return DisruptionGuard.check(cluster.safety(), request)
            instanceof SafetyResult.Unsafe(var failed)
        ? failed
        : List.of();
  }

  private static EvictionChecks drains(TestCluster cluster) {
    return new EvictionChecks(cluster.context().safety());
  }
}
