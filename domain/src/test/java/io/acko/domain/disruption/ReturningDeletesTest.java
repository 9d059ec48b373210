package io.acko.domain.disruption;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.TestCluster;
import io.acko.domain.disruption.checks.DisruptionGuard;
import io.acko.domain.disruption.checks.EvictionChecks;
import io.acko.domain.disruption.checks.FailedSafetyCheck;
import io.acko.domain.disruption.checks.SafetyCheck;
import io.acko.domain.disruption.checks.SafetyResult;
import io.acko.domain.disruption.facts.DataLossOverride.Loss;
import io.acko.domain.disruption.facts.DisruptionRequest;
import io.acko.domain.status.RestartReason;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When a restart waits for a choice, because it would bring deleted records back. */
class ReturningDeletesTest {
  private static final String POD = "demo-0-2";
  private static final String USED = "namespace/test/data_used_pct";
  private static final DisruptionRequest RESTART =
      DisruptionRequest.restart(List.of(POD), RestartReason.CONFIG_CHANGED);

  @Test
  void restartWithoutRoomWaitsAndNamesEachChoice() {
    List<FailedSafetyCheck> blockers = blockers(withDeletes(3), RESTART);

    assertThat(blockers)
        .extracting(FailedSafetyCheck::check)
        .containsExactly(SafetyCheck.DELETES_KEPT);
    assertThat(blockers.getFirst().message())
        .contains("namespace test", POD, "no room", "raise spec.size to 4", "Refill", "Keep");
    assertThat(blockers.getFirst().obstacle().lastResorts().getFirst().text())
        .contains("test:deletes@");
  }

  @Test
  void restartGoesAheadWithRoomOrWithoutDeletesOrWithoutASparePod() {
    assertThat(checks(withDeletes(3).reporting(USED, "30"), RESTART)).isEmpty();
    assertThat(checks(halfFull(3).later(Duration.ofHours(1)), RESTART)).isEmpty();
    assertThat(
            checks(
                withDeletes(2),
                DisruptionRequest.restart(List.of("demo-0-1"), RestartReason.CONFIG_CHANGED)))
        .isEmpty();
  }

  @Test
  void onlyTheConsentToDeletesEndsTheWait() {
    assertThat(checks(withDeletes(3).accept(Loss.DELETES, "test"), RESTART)).isEmpty();
    assertThat(checks(withDeletes(3).accept(Loss.RECORDS, "test"), RESTART))
        .containsExactly(SafetyCheck.DELETES_KEPT);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{lifecycle: {onPlannedRestart: Refill}}",
        "{lifecycle: {onPlannedRestart: Keep}}",
        "{lifecycle: {cacheNamespaces: [test]}}",
        "{aerospikeConfig: {namespaces: [{name: test, replication-factor: 2, storage-engine:"
            + " {type: device, file: /opt/aerospike/data/renamed.dat, filesize: 1G}}]}}"
      })
  void choiceOrNewStorageEndsTheWait(String edit) {
    TestCluster cluster = withDeletes(3);

    cluster.withSpec(PersistentClusters.edited(cluster.spec(), edit));

    assertThat(checks(cluster, RESTART)).doesNotContain(SafetyCheck.DELETES_KEPT);
  }

  @Test
  void restartOfAFullNodeNeedsNoChoice() {
    TestCluster cluster = withDeletes(3).reporting("namespace/test/stop_writes", "true");

    assertThat(checks(cluster, RESTART)).doesNotContain(SafetyCheck.DELETES_KEPT);
  }

  @Test
  void drainHibernationAndRepairNeedNoChoice() {
    TestCluster cluster = withDeletes(3);

    assertThat(new EvictionChecks(cluster.context().safety()).evictableMembers(1)).isOne();
    assertThat(checks(cluster, DisruptionRequest.hibernate(cluster.podNames())))
        .doesNotContain(SafetyCheck.DELETES_KEPT);
    cluster.pod(POD).down("CrashLoopBackOff");
    assertThat(checks(cluster, DisruptionRequest.repair(POD, RestartReason.CONFIG_CHANGED)))
        .doesNotContain(SafetyCheck.DELETES_KEPT);
  }

  @Test
  void usageCountsAsUnknownRightAfterAMigration() {
    TestCluster cluster = withDeletes(3);
    cluster
        .joined("A1")
        .reporting("namespace/test/storage-engine.file[0]", "f")
        .reporting(USED, "55");
    cluster.reconcile();

    assertThat(checks(cluster, RESTART)).containsExactly(SafetyCheck.USAGE_KNOWN);
  }

  private static TestCluster halfFull(int size) {
    return PersistentClusters.stable(size, 2)
        .withAgents()
        .toldToHold(Duration.ofMinutes(5))
        .reporting("namespace/test/storage-engine.file[0]", "f")
        .reporting(USED, "55");
  }

  private static TestCluster withDeletes(int size) {
    TestCluster cluster = halfFull(size);
    cluster.pod("demo-0-0").responses().set("namespace/test/client_delete_success", "1");
    cluster.reconcile();
    return cluster.later(Duration.ofHours(1));
  }

  private static List<SafetyCheck> checks(TestCluster cluster, DisruptionRequest request) {
    return blockers(cluster, request).stream().map(FailedSafetyCheck::check).toList();
  }

  private static List<FailedSafetyCheck> blockers(TestCluster cluster, DisruptionRequest request) {
    return DisruptionGuard.check(cluster.safety(), request)
            instanceof SafetyResult.Unsafe(var failed)
        ? failed
        : List.of();
  }
}
