package io.acko.domain.reconcile;

import io.acko.domain.breaker.BreakerClosedState;
import io.acko.domain.breaker.BreakerHalfOpenState;
import io.acko.domain.breaker.BreakerOpenState;
import io.acko.domain.breaker.CircuitBreaker;
import io.acko.domain.disruption.PdbEvictionState;
import io.acko.domain.disruption.ReconcileDelays;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.plan.ReconcileDecision;
import io.acko.domain.plan.ReconcileMode;
import io.acko.domain.plan.Requeue;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.plan.WaitReason;
import io.acko.domain.reconcile.report.StatusCalculator;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.MigrationStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** Computes when to reconcile a cluster again if no watch event arrives earlier. */
final class RequeueCalculator {
  /** The first retry delay after a write conflict. */
  static final Duration MIN_CONFLICT_DELAY = Duration.ofMillis(500);

  private static final Duration MAX_CONFLICT_DELAY = Duration.ofSeconds(8);

  /** The retry delay after a failed pod startup step while the cluster is paused or backing off. */
  private static final Duration STARTUP_RETRY_DELAY = Duration.ofSeconds(5);

  /** The interval between queries to the Aerospike nodes of a stable cluster. */
  static final Duration STABLE_POLL_INTERVAL = Duration.ofMinutes(1);

  /** Reconciles of stable clusters are aligned to multiples of this interval. */
  private static final Duration BATCH_INTERVAL = Duration.ofSeconds(15);

  private RequeueCalculator() {}

  static Requeue of(
      ReconcileDecision decision,
      List<StepOutcome> outcomes,
      CircuitBreaker breaker,
      ClusterStatus status,
      Instant now,
      ReconcileDelays delays) {
    Requeue byBreaker =
        switch (breaker.state()) {
          case BreakerClosedState closed -> new Requeue(closed.nextAttempt());
          case BreakerOpenState open -> Requeue.at(open.nextTrial());
          case BreakerHalfOpenState _ -> Requeue.at(now.plus(delays.pollInterval()));
        };
    return switch (decision.mode()) {
      case ReconcileMode.Deleting _, ReconcileMode.Invalid _ -> byBreaker;
      case ReconcileMode.BreakerBlocked _, ReconcileMode.Paused _
          when !decision.plan().succeeded(outcomes) ->
          Requeue.at(now.plus(STARTUP_RETRY_DELAY));
      case ReconcileMode.BreakerBlocked(Instant until) ->
          Requeue.at(until).or(readinessGatePoll(decision, now, delays));
      case ReconcileMode.Paused _ ->
          (breaker.state() instanceof BreakerOpenState open && now.isBefore(open.nextTrial())
                  ? byBreaker
                  : Requeue.at(now.plus(STABLE_POLL_INTERVAL)))
              .or(readinessGatePoll(decision, now, delays));
      case ReconcileMode.Active(List<WaitReason> waits) -> {
        if (StepOutcomes.hasConflict(outcomes)) {
          yield Requeue.at(now.plus(conflictDelay(status, now)));
        }
        if (breaker.state() instanceof BreakerOpenState
            || StepOutcomes.failure(outcomes).isPresent()) {
          yield byBreaker;
        }
        yield recheck(waits, now)
            .or(deferredSteps(outcomes, now))
            .or(nodePoll(decision, status, now, delays))
            .or(stabilityConfirmation(status, now, delays));
      }
    };
  }

  /** Polls pods that wait for their readiness gate, less often the longer they have waited. */
  private static Requeue readinessGatePoll(
      ReconcileDecision decision, Instant now, ReconcileDelays delays) {
    return new Requeue(
        decision.observed().pods().stream()
            .filter(ObservedPod::waitsForGate)
            .map(pod -> pod.readiness().notReadySince().orElse(now))
            .max(Instant::compareTo)
            .map(since -> now.plus(clamped(Duration.between(since, now).dividedBy(4), delays))));
  }

  /**
   * Repeated conflicts indicate a stale cache, and a watch event follows when it catches up. The
   * delay therefore grows with the time since the last status write.
   */
  private static Duration conflictDelay(ClusterStatus status, Instant now) {
    long sinceLastWrite = Duration.between(status.lastReconcileTime().orElse(now), now).toMillis();
    return Duration.ofMillis(
        Math.clamp(sinceLastWrite, MIN_CONFLICT_DELAY.toMillis(), MAX_CONFLICT_DELAY.toMillis()));
  }

  private static Duration clamped(Duration interval, ReconcileDelays delays) {
    Duration atLeast =
        interval.compareTo(delays.pollInterval()) < 0 ? delays.pollInterval() : interval;
    return atLeast.compareTo(STABLE_POLL_INTERVAL) > 0 ? STABLE_POLL_INTERVAL : atLeast;
  }

  /** Schedules the stability confirmation, which the PDB waits for before it allows evictions. */
  private static Requeue stabilityConfirmation(
      ClusterStatus status, Instant now, ReconcileDelays delays) {
    return new Requeue(
        PdbEvictionState.untilConfirmation(status.operatorState(), now, delays).map(now::plus));
  }

  private static Requeue recheck(List<WaitReason> waits, Instant now) {
    Requeue earliest = Requeue.ON_CHANGE;
    for (WaitReason one : waits) {
      earliest = earliest.or(new Requeue(one.recheck().map(now::plus)));
    }
    return earliest;
  }

  private static Requeue deferredSteps(List<StepOutcome> outcomes, Instant now) {
    Requeue earliest = Requeue.ON_CHANGE;
    for (StepOutcome outcome : outcomes) {
      if (outcome instanceof StepOutcome.Deferred(var _, Duration pause)) {
        earliest = earliest.or(Requeue.at(now.plus(pause)));
      }
    }
    return earliest;
  }

  private static Requeue nodePoll(
      ReconcileDecision decision, ClusterStatus status, Instant now, ReconcileDelays delays) {
    if (StatusCalculator.isIdle(status, decision.observed().resource().spec(), decision.mode())) {
      return Requeue.at(alignedToBatch(now.plus(STABLE_POLL_INTERVAL)));
    }
    return decision.observed().pods().stream().anyMatch(RequeueCalculator::needsPolling)
        ? Requeue.at(now.plus(pollInterval(status, now, delays)))
        : Requeue.ON_CHANGE;
  }

  /** No watch event reports a change of an Aerospike node or of a Kubernetes node's addresses. */
  private static boolean needsPolling(ObservedPod pod) {
    return pod.ready() || pod.isServerReady() || pod.awaitsAddresses();
  }

  /** Batches reconciles, because a CPU wake-up costs several times more than one reconcile. */
  private static Instant alignedToBatch(Instant latest) {
    long second = latest.getEpochSecond();
    return Instant.ofEpochSecond(second - Math.floorMod(second, BATCH_INTERVAL.toSeconds()));
  }

  /**
   * Returns the poll interval for a cluster that is not stable. It grows over time, because a
   * blocked change can wait for days. It stays short while the migration count changes, because no
   * watch event reports the end of migrations.
   */
  private static Duration pollInterval(ClusterStatus status, Instant now, ReconcileDelays delays) {
    Duration interval =
        status
            .migration()
            .filter(MigrationStatus::inProgress)
            .map(migration -> Duration.between(migration.lastChecked(), now).dividedBy(8))
            .or(
                () ->
                    status
                        .lastReconcileTime()
                        .map(written -> Duration.between(written, now).dividedBy(4)))
            .orElse(delays.pollInterval());
    return clamped(interval, delays);
  }

  static Requeue ofDeletion(List<StepOutcome> outcomes, Instant now) {
    return StepOutcomes.failure(outcomes).isPresent() || StepOutcomes.hasConflict(outcomes)
        ? Requeue.at(now.plus(Duration.ofSeconds(5)))
        : Requeue.ON_CHANGE;
  }
}
