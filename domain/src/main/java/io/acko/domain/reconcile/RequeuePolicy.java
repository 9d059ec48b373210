package io.acko.domain.reconcile;

import io.acko.domain.breaker.CircuitBreaker;
import io.acko.domain.breaker.Closed;
import io.acko.domain.breaker.HalfOpen;
import io.acko.domain.breaker.Open;
import io.acko.domain.disruption.PdbMode;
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

/** When a cluster is to be looked at again, unless a watch tells of a change before. */
final class RequeuePolicy {
  /** How soon a pass that lost a race is repeated. */
  static final Duration AFTER_SUPERSEDED = Duration.ofMillis(500);

  private static final Duration AFTER_MANY_SUPERSEDED = Duration.ofSeconds(8);

  /** How soon a pod that waits for its volumes is tried again while nothing else is. */
  private static final Duration AFTER_FAILED_START = Duration.ofSeconds(5);

  /** How often the servers of a settled cluster are asked. */
  static final Duration SERVERS_SETTLED = Duration.ofMinutes(1);

  /** Settled clusters are looked at together, at multiples of this. */
  private static final Duration ROUND = Duration.ofSeconds(15);

  private RequeuePolicy() {}

  static Requeue of(
      ReconcileDecision decision,
      List<StepOutcome> outcomes,
      CircuitBreaker breaker,
      ClusterStatus status,
      Instant now,
      ReconcileDelays delays) {
    Requeue byBreaker =
        switch (breaker.state()) {
          case Closed closed -> new Requeue(closed.nextAttempt());
          case Open open -> Requeue.at(open.nextTrial());
          case HalfOpen _ -> Requeue.at(now.plus(delays.pollInterval()));
        };
    return switch (decision.course()) {
      case ReconcileMode.Deleting _, ReconcileMode.Invalid _ -> byBreaker;
      case ReconcileMode.BreakerBlocked _, ReconcileMode.Paused _
          when !decision.plan().succeeded(outcomes) ->
          Requeue.at(now.plus(AFTER_FAILED_START));
      case ReconcileMode.BreakerBlocked(Instant until) ->
          Requeue.at(until).or(gates(decision, now, delays));
      case ReconcileMode.Paused _ ->
          (breaker.state() instanceof Open open && now.isBefore(open.nextTrial())
                  ? byBreaker
                  : Requeue.at(now.plus(SERVERS_SETTLED)))
              .or(gates(decision, now, delays));
      case ReconcileMode.Active(List<WaitReason> awaited) -> {
        if (StepOutcomes.isSuperseded(outcomes)) {
          yield Requeue.at(now.plus(afterLostRace(status, now)));
        }
        if (breaker.state() instanceof Open || StepOutcomes.failure(outcomes).isPresent()) {
          yield byBreaker;
        }
        yield recheck(awaited, now)
            .or(postponed(outcomes, now))
            .or(servers(decision, status, now, delays))
            .or(secondLook(status, now, delays));
      }
    };
  }

  /**
   * Pods that wait for the operator's word are looked after while nothing else is, less and less
   * often the longer they do.
   */
  private static Requeue gates(ReconcileDecision decision, Instant now, ReconcileDelays delays) {
    return new Requeue(
        decision.observed().pods().stream()
            .filter(ObservedPod::waitsForGate)
            .map(pod -> pod.readiness().notReadySince().orElse(now))
            .max(Instant::compareTo)
            .map(since -> now.plus(clamped(Duration.between(since, now).dividedBy(4), delays))));
  }

  /**
   * Who loses again and again has a view that is far behind, and is woken when that catches up. So
   * it tries the less often the longer there has been nothing to tell.
   */
  private static Duration afterLostRace(ClusterStatus status, Instant now) {
    long silent = Duration.between(status.lastReconcileTime().orElse(now), now).toMillis();
    return Duration.ofMillis(
        Math.clamp(silent, AFTER_SUPERSEDED.toMillis(), AFTER_MANY_SUPERSEDED.toMillis()));
  }

  private static Duration clamped(Duration share, ReconcileDelays delays) {
    Duration atLeast = share.compareTo(delays.pollInterval()) < 0 ? delays.pollInterval() : share;
    return atLeast.compareTo(SERVERS_SETTLED) > 0 ? SERVERS_SETTLED : atLeast;
  }

  /** Rest that was seen once is looked at again, since others wait for it too. */
  private static Requeue secondLook(ClusterStatus status, Instant now, ReconcileDelays delays) {
    return new Requeue(PdbMode.untilSecondLook(status.ledger(), now, delays).map(now::plus));
  }

  private static Requeue recheck(List<WaitReason> awaited, Instant now) {
    Requeue earliest = Requeue.ON_CHANGE;
    for (WaitReason one : awaited) {
      earliest = earliest.or(new Requeue(one.recheck().map(now::plus)));
    }
    return earliest;
  }

  private static Requeue postponed(List<StepOutcome> outcomes, Instant now) {
    Requeue earliest = Requeue.ON_CHANGE;
    for (StepOutcome outcome : outcomes) {
      if (outcome instanceof StepOutcome.Deferred(var _, Duration pause)) {
        earliest = earliest.or(Requeue.at(now.plus(pause)));
      }
    }
    return earliest;
  }

  private static Requeue servers(
      ReconcileDecision decision, ClusterStatus status, Instant now, ReconcileDelays delays) {
    if (StatusCalculator.isSettled(
        status, decision.observed().resource().spec(), decision.course())) {
      return Requeue.at(inCompany(now.plus(SERVERS_SETTLED)));
    }
    boolean anyServes =
        decision.observed().pods().stream().anyMatch(pod -> pod.ready() || pod.isServerReady());
    return anyServes ? Requeue.at(now.plus(settlingWait(status, now, delays))) : Requeue.ON_CHANGE;
  }

  /** To wake a processor for one cluster costs several times what its pass does. */
  private static Instant inCompany(Instant latest) {
    long second = latest.getEpochSecond();
    return Instant.ofEpochSecond(second - Math.floorMod(second, ROUND.toSeconds()));
  }

  /**
   * Servers that have not settled are asked often at first and then less and less, since what waits
   * for the user's next step, such as a held shrink, may wait for days. While records move, the
   * next step waits for nothing but their end, which only the servers tell: as long as their number
   * changes they are asked as often as at first.
   */
  private static Duration settlingWait(ClusterStatus status, Instant now, ReconcileDelays delays) {
    Duration share =
        status
            .migration()
            .filter(MigrationStatus::inProgress)
            .map(moving -> Duration.between(moving.lastChecked(), now).dividedBy(8))
            .or(
                () ->
                    status
                        .lastReconcileTime()
                        .map(written -> Duration.between(written, now).dividedBy(4)))
            .orElse(delays.pollInterval());
    return clamped(share, delays);
  }

  static Requeue ofDeletion(List<StepOutcome> outcomes, Instant now) {
    return StepOutcomes.failure(outcomes).isPresent() || StepOutcomes.isSuperseded(outcomes)
        ? Requeue.at(now.plus(Duration.ofSeconds(5)))
        : Requeue.ON_CHANGE;
  }
}
