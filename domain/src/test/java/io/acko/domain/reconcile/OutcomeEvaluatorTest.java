package io.acko.domain.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.TestCluster;
import io.acko.domain.breaker.CircuitBreakerConfig;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.plan.ClusterEvent;
import io.acko.domain.plan.ReconcileDecision;
import io.acko.domain.plan.ReconcileResult;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.plan.WriteRetries;
import io.acko.domain.policy.ComputationCache;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.StableClusterSnapshot;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Reconciles that conflict, work on a stale cache or leave writes for later. */
class OutcomeEvaluatorTest {
  private static final StepOutcome CONFLICT = new StepOutcome.Conflict("409");
  private final TestCluster cluster = TestCluster.stable(3);

  @Test
  void isNotCompletedAfterAWriteConflict() {
    cluster.withoutObject(cluster.observed().resource().names().configMap(0)).reconcile(CONFLICT);

    assertThat(cluster.status().phase().orElseThrow()).isNotEqualTo(ClusterPhase.COMPLETED);
  }

  @Test
  void isNotCompletedWhileAPdbUpdateDelaysOtherWrites() {
    TestCluster recording = cluster.copy();
    recording.withSpec(TestCluster.changed(cluster.spec())).reconcile();
    cluster.later(Duration.ofSeconds(1)).operatorState(recording.operatorState());
    cluster.withoutObject(cluster.observed().resource().names().configMap(0));

    assertThat(cluster.reconcile().plan().steps())
        .extracting(step -> step.target().kind())
        .containsExactly(ObjectKind.POD_DISRUPTION_BUDGET);
    assertThat(cluster.status().phase().orElseThrow()).isNotEqualTo(ClusterPhase.COMPLETED);
  }

  @Test
  void backsOffAfterRepeatedConflicts() {
    cluster.withoutObject(cluster.observed().resource().names().configMap(0));
    List<Long> waits = new ArrayList<>();
    ReconcilePlanner planner = new ReconcilePlanner("test", CircuitBreakerConfig.DEFAULT);
    WriteRetries retries = WriteRetries.NONE;
    for (int i = 0; i < 9; i++) {
      ReconcileDecision decision =
          planner.plan(cluster.observed(), cluster.now(), new ComputationCache(), retries);
      ReconcileResult result = planner.complete(decision, List.of(CONFLICT), cluster.now());
      retries = result.retries();
      Instant next = retries.nextAttempt(cluster.now()).at().orElseThrow();
      assertThat(result.requeue().at().orElseThrow()).isBeforeOrEqualTo(next);
      waits.add(Duration.between(cluster.now(), next).toMillis());
      cluster.later(Duration.between(cluster.now(), next));
    }

    assertThat(waits).startsWith(250L, 250L).isSorted();
    assertThat(waits.getLast()).isBetween(54_000L, 60_000L);
  }

  @Test
  void continuesAtOnceOnlyAfterRecordingAndAfterClosingThePdb() {
    cluster.withSpec(TestCluster.changed(cluster.spec()));

    assertThat(List.of(reconcileAndWait(), reconcileAndWait(), reconcileAndWait()))
        .containsExactly(
            RequeueCalculator.AFTER_WRITE, RequeueCalculator.AFTER_WRITE, Duration.ofSeconds(1));
  }

  @Test
  @Tag("full")
  void pollsLongMigrationRarelyAndNoticesItsEndQuickly() {
    Duration total = Duration.ofMinutes(20);
    Instant end = cluster.now().plus(total);
    int reconciles = 0;
    for (; cluster.now().isBefore(end); reconciles++) {
      long left = Duration.between(cluster.now(), end).toMillis() / 100 + 1;
      cluster.pod("demo-0-0").responses().set("statistics/migrate_partitions_remaining", "" + left);
      reconcileAndWait();
    }

    assertThat(reconciles).isLessThan((int) total.toSeconds() / 4);
    assertThat(Duration.between(end, cluster.now())).isLessThanOrEqualTo(Duration.ofMillis(300));
  }

  @ParameterizedTest
  @CsvSource({"2, true", "60, false"})
  void pollsEverySecondWhileANewPodIsAboutToJoin(String uptime, boolean isPolledOften) {
    cluster.withSpec(TestCluster.spec(4)).replicas("demo-0", 4);
    cluster.addPod("demo-0-3", 0, "0").joining();

    assertThat(pollIntervalWhileAlone("demo-0-3", uptime))
        .isEqualTo(Duration.ofSeconds(isPolledOften ? 1 : 5));
  }

  @Test
  void pollsEverySecondWhileAPodReturnsThatTheClusterHasRecoveredWithout() {
    StableClusterSnapshot withAllPods =
        cluster.operatorState().disruption().lastStable().orElseThrow();
    cluster.scaledDownTo("demo-0", 2).replicas("demo-0", 3);
    cluster.operatorState(
        cluster.operatorState().withDisruption(state -> state.withStable(withAllPods)));
    cluster.pod("demo-0-2").joining();

    assertThat(pollIntervalWhileAlone("demo-0-2", "2")).isEqualTo(Duration.ofSeconds(1));
  }

  /** The other pods migrate slowly, which by itself needs a poll only every five seconds. */
  private Duration pollIntervalWhileAlone(String pod, String uptime) {
    cluster
        .pod(pod)
        .responses()
        .set("statistics/cluster_is_member", "false")
        .set("statistics/uptime", uptime);
    Duration wait = Duration.ZERO;
    for (int left = 4000; left > 3997; left--) {
      cluster.pod("demo-0-0").responses().set("statistics/migrate_partitions_remaining", "" + left);
      wait = reconcileAndWait();
    }
    return wait;
  }

  private Duration reconcileAndWait() {
    cluster.reconcile();
    Duration wait =
        Duration.between(cluster.now(), cluster.lastResult().requeue().at().orElseThrow());
    cluster.later(wait);
    return wait;
  }

  @Test
  void aSuccessfulTrialEmitsTheResetEvent() {
    cluster.withoutObject(cluster.observed().resource().names().configMap(0));
    cluster.reconcile(
        new StepOutcome.Failed(new Failure.Rejected(FailureReason.REJECTED_BY_API_SERVER, "no")));
    cluster.later(Duration.ofHours(1)).reconcile();

    assertThat(cluster.lastResult().events())
        .extracting(ClusterEvent::reason)
        .contains("CircuitBreakerReset");
  }

  @Test
  void overdueEventKeepsItsDedupKeyAcrossStatusWrites() {
    cluster.withSpec(TestCluster.changed(cluster.spec())).pod("demo-0-0").unreachable();
    cluster.reconcile();
    TestCluster stale = cluster.copy();
    cluster.status(
        cluster.status().withLastReconcileTime(Optional.of(cluster.now().plusSeconds(30))));

    assertThat(overdue(stale, 31)).hasSize(1).isEqualTo(overdue(cluster, 32));
  }

  private static List<String> overdue(TestCluster seen, int minutesLater) {
    seen.later(Duration.ofMinutes(minutesLater)).reconcile();
    return seen.lastResult().events().stream()
        .filter(event -> event.reason().equals("DisruptionOverdue"))
        .map(ClusterEvent::dedupKey)
        .toList();
  }
}
