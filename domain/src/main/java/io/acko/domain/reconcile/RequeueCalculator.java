package io.acko.domain.reconcile;

import io.acko.domain.breaker.BreakerClosedState;
import io.acko.domain.breaker.BreakerHalfOpenState;
import io.acko.domain.breaker.BreakerOpenState;
import io.acko.domain.breaker.CircuitBreaker;
import io.acko.domain.disruption.PdbEvictionState;
import io.acko.domain.disruption.ReconcileDelays;
import io.acko.domain.disruption.checks.LostPodChecks;
import io.acko.domain.disruption.facts.LostPods;
import io.acko.domain.manifest.PdbManifest;
import io.acko.domain.observation.NodeOutage;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.plan.ReconcileDecision;
import io.acko.domain.plan.ReconcileMode;
import io.acko.domain.plan.Requeue;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.plan.WaitReason;
import io.acko.domain.plan.WriteRetries;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.state.topology.PendingPods;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Disruption;
import io.acko.domain.status.DisruptionState;
import io.acko.domain.status.MigrationStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Computes when to reconcile a cluster again if no watch event arrives earlier. {@link
 * WriteRetries} adds the retries of single writes.
 */
final class RequeueCalculator {

  /** The interval between reconciles of a stable cluster. Its nodes are also polled in between. */
  static final Duration STABLE_POLL_INTERVAL = Duration.ofMinutes(1);

  /** Reconciles of stable clusters are aligned to multiples of this interval. */
  private static final Duration BATCH_INTERVAL = Duration.ofSeconds(15);

  /** The longest interval between reconciles while the migration count falls. */
  private static final Duration MAX_MIGRATION_POLL_INTERVAL = Duration.ofSeconds(5);

  /** The interval between reconciles while a new pod is about to join. */
  private static final Duration JOIN_POLL_INTERVAL = Duration.ofSeconds(1);

  /** A server that has run for this long without a cluster is not about to join one. */
  private static final Duration MAX_JOIN_TIME = Duration.ofSeconds(10);

  /** The time that the informer caches usually need to show a write. */
  static final Duration AFTER_WRITE = Duration.ofMillis(100);

  /** For this long after a disruption was recorded, the next reconcile follows at once. */
  private static final Duration MAX_RECORD_AGE = Duration.ofSeconds(2);

  private RequeueCalculator() {}

  /**
   * Returns the earliest time at which anything needs a reconcile. {@link Requeue#or} selects the
   * earlier of two times, and {@link Requeue#ON_CHANGE} sets no timer.
   */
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
    // While the spec is not being applied, every reconcile would repeat a write that has failed. No
    // reconcile is then scheduled to poll the nodes, so that the write's backoff takes effect.
    boolean backsOff =
        !(decision.mode() instanceof ReconcileMode.Active)
            && StepOutcomes.failure(outcomes).isPresent();
    Requeue protection =
        (backsOff
                ? Requeue.ON_CHANGE
                : nodePoll(decision, status, now, delays).or(newMember(decision, status, now)))
            .or(stabilityConfirmation(decision, status, now, delays))
            .or(deferredSteps(outcomes, now))
            .or(lostPodDue(decision, status, now));
    return switch (decision.mode()) {
      case ReconcileMode.Invalid _, ReconcileMode.BreakerBlocked _ -> byBreaker.or(protection);
      case ReconcileMode.Paused _, ReconcileMode.Deleting _ ->
          Requeue.at(now.plus(STABLE_POLL_INTERVAL)).or(protection);
      case ReconcileMode.Active(List<WaitReason> waits) -> {
        if (breaker.state() instanceof BreakerOpenState) {
          yield byBreaker.or(protection);
        }

        // Neither a failed write nor a write of an unwatched kind causes a watch event.
        boolean wroteUnwatched =
            decision.plan().attempts(outcomes).stream()
                .anyMatch(
                    one ->
                        one.outcome().succeeded()
                            && one.planned().step().target().kind().isUnwatched());
        Requeue postponedWork =
            wroteUnwatched
                    || (!decision.plan().succeeded(outcomes)
                        && decision.plan().hasIndependentWork(outcomes))
                ? Requeue.at(now.plus(delays.pollInterval()))
                : Requeue.ON_CHANGE;
        yield recheck(waits, now)
            .or(postponedWork)
            .or(afterPreflight(decision, outcomes, now))
            .or(nextDisruptionPhase(decision, outcomes, status, now))
            .or(
                StepOutcomes.failure(StepOutcomes.withoutMonitoring(decision, outcomes)).isPresent()
                    ? byBreaker
                    : Requeue.ON_CHANGE)
            .or(protection);
      }
    };
  }

  private static Duration clamped(Duration interval, ReconcileDelays delays) {
    Duration atLeast =
        interval.compareTo(delays.pollInterval()) < 0 ? delays.pollInterval() : interval;
    return atLeast.compareTo(STABLE_POLL_INTERVAL) > 0 ? STABLE_POLL_INTERVAL : atLeast;
  }

  /**
   * The operator lets the PDB allow evictions only after the cluster has stayed stable for some
   * time. Schedules the reconcile that confirms this.
   */
  private static Requeue stabilityConfirmation(
      ReconcileDecision decision, ClusterStatus status, Instant now, ReconcileDelays delays) {
    Duration window = delays.stabilityWindow(decision.observed().resource());
    return new Requeue(
        PdbEvictionState.untilConfirmation(status.operatorState(), now, window).map(now::plus));
  }

  /**
   * Requeues at once after a tested spec was first applied, and after its preflight pod was
   * deleted. The first restart needs a reconcile without either write. Watch events would start
   * these reconciles too, but the work queue keeps those a poll interval apart. Both happen once
   * per preflight, so they cannot cause a fast loop.
   */
  private static Requeue afterPreflight(
      ReconcileDecision decision, List<StepOutcome> outcomes, Instant now) {
    ObservedCluster observed = decision.observed();
    if (observed.preflight().pods().isEmpty() || !decision.plan().succeeded(outcomes)) {
      return Requeue.ON_CHANGE;
    }
    boolean applied = decision.specAccepted() && !observed.resource().isSpecAccepted();
    boolean deleted =
        decision.plan().attempts(outcomes).stream()
            .anyMatch(
                one ->
                    one.outcome() instanceof StepOutcome.Done
                        && one.planned().step() instanceof WriteStep.Delete step
                        && observed.preflight().pod(step.target().name()).isPresent());
    return applied || deleted ? Requeue.at(now.plus(AFTER_WRITE)) : Requeue.ON_CHANGE;
  }

  /**
   * Requeues at once after a restart or removal was recorded, or after the PDB began to block
   * evictions for it. The cluster may already have been stable for long enough to proceed. {@link
   * #MAX_RECORD_AGE} prevents a fast loop if another controller keeps reverting the PDB.
   */
  private static Requeue nextDisruptionPhase(
      ReconcileDecision decision, List<StepOutcome> outcomes, ClusterStatus status, Instant now) {
    Optional<Disruption> stored = decision.observed().storedState().journal().current();
    boolean closedPdb =
        decision.plan().attempts(outcomes).stream()
            .anyMatch(
                one ->
                    one.outcome() instanceof StepOutcome.Done
                        && one.planned().step() instanceof WriteStep.Apply apply
                        && PdbManifest.blocksEvictions(apply.manifest()));
    return new Requeue(
        status
            .operatorState()
            .journal()
            .current()
            .filter(next -> closedPdb || stored.filter(next::hasSameTargetAs).isEmpty())
            .filter(next -> now.isBefore(next.startTime().plus(MAX_RECORD_AGE)))
            .map(_ -> now.plus(AFTER_WRITE)));
  }

  /**
   * Schedules a reconcile for the time at which a pod on a lost Kubernetes node is due for
   * replacement.
   */
  private static Requeue lostPodDue(ReconcileDecision decision, ClusterStatus status, Instant now) {
    ObservedCluster observed =
        decision.specAccepted() ? decision.observed() : decision.observed().withLastValidSpec();
    return new Requeue(
        LostPods.candidates(observed, status.operatorState()).stream()
            .flatMap(one -> LostPodChecks.dueAt(observed, status.operatorState(), one).stream())
            .filter(now::isBefore)
            .min(Instant::compareTo));
  }

  private static Requeue recheck(List<WaitReason> waits, Instant now) {
    return new Requeue(
        waits.stream()
            .flatMap(one -> one.recheck().stream())
            .map(now::plus)
            .min(Instant::compareTo));
  }

  private static Requeue deferredSteps(List<StepOutcome> outcomes, Instant now) {
    Requeue earliest = Requeue.ON_CHANGE;
    for (StepOutcome outcome : outcomes) {
      if (outcome instanceof StepOutcome.Deferred(var _, Duration pause, _)) {
        earliest = earliest.or(Requeue.at(now.plus(pause)));
      }
    }
    return earliest;
  }

  private static Requeue nodePoll(
      ReconcileDecision decision, ClusterStatus status, Instant now, ReconcileDelays delays) {
    if (isIdle(decision, status)) {
      return Requeue.at(alignedToBatch(now.plus(STABLE_POLL_INTERVAL)));
    }
    return decision.observed().pods().stream().anyMatch(RequeueCalculator::needsPolling)
            || new PendingPods(decision.observed()).needsPolling()
            || !NodeOutage.of(decision.observed()).isEmpty()
        ? Requeue.at(
            now.plus(
                migrationTimeLeft(decision.observed().status(), status)
                    .map(left -> migrationPollInterval(left, delays))
                    .orElseGet(() -> pollInterval(status, now, delays))))
        : Requeue.ON_CHANGE;
  }

  /**
   * A new pod gets records as soon as it joins, and the minimum size must then rise. No watch event
   * reports that, and the poll for the migrations of an earlier pod would come seconds later.
   */
  private static Requeue newMember(ReconcileDecision decision, ClusterStatus status, Instant now) {
    ObservedCluster observed = decision.observed();
    DisruptionState history = status.operatorState().disruption();
    boolean isAboutToJoin =
        observed.pods().stream()
            .filter(pod -> isNewTo(history, pod.name()))
            .flatMap(pod -> timeWithoutCluster(observed, pod.name(), now).stream())
            .anyMatch(time -> time.compareTo(MAX_JOIN_TIME) < 0);
    return isAboutToJoin ? Requeue.at(now.plus(JOIN_POLL_INTERVAL)) : Requeue.ON_CHANGE;
  }

  /** Returns for how long a server that is in no cluster has run, or has silently waited. */
  private static Optional<Duration> timeWithoutCluster(
      ObservedCluster observed, String pod, Instant now) {
    return observed
        .node(pod)
        .known()
        .filter(node -> node.membership().member().is(false))
        .flatMap(node -> node.host().uptime().known())
        .or(
            () ->
                Optional.ofNullable(observed.aerospike().service().waitingSince().get(pod))
                    .map(since -> Duration.between(since, now)));
  }

  /** A pod is also new if the cluster has recovered without it. */
  private static boolean isNewTo(DisruptionState history, String pod) {
    return history.lastStable().filter(stable -> !stable.pods().containsKey(pod)).isPresent()
        || history.namespaces().values().stream()
            .anyMatch(namespace -> !namespace.placements().stores().contains(pod));
  }

  /**
   * Returns whether {@link #STABLE_POLL_INTERVAL} is often enough. Normally the phase must be
   * {@code Completed}. While the operator does not apply the spec, for example during a pause, the
   * cluster must be stable and need no writes.
   */
  private static boolean isIdle(ReconcileDecision decision, ClusterStatus status) {
    if (decision.mode() instanceof ReconcileMode.Active) {
      return status.phase().equals(Optional.of(ClusterPhase.COMPLETED));
    }
    DisruptionState disruption = status.operatorState().disruption();
    return decision.plan().steps().isEmpty()
        // After a rollback, the next reconcile takes the rejected value out of the ConfigMaps.
        && status
            .operatorState()
            .dynamicConfig()
            .equals(decision.observed().storedState().dynamicConfig())
        && disruption.lostNodes().isEmpty()
        && disruption.journal().cancelled().isEmpty()
        && status.migration().filter(migration -> !migration.inProgress()).isPresent()
        && status.aerospikeClusterSize().equals(Optional.of(status.pods().size()))
        && status.size() == status.pods().size();
  }

  /**
   * Returns whether the pod's Aerospike node or Kubernetes node must be polled. No watch event
   * reports their changes.
   */
  private static boolean needsPolling(ObservedPod pod) {
    return pod.ready()
        || pod.isServerStarted()
        || pod.awaitsAddresses()
        || pod.server() == ServerContainerState.UNKNOWN;
  }

  /**
   * Rounds the time down to a multiple of {@link #BATCH_INTERVAL}, so that many clusters are
   * reconciled together. Waking up the CPU costs several times more than one reconcile.
   */
  private static Instant alignedToBatch(Instant latest) {
    long second = latest.getEpochSecond();
    return Instant.ofEpochSecond(second - Math.floorMod(second, BATCH_INTERVAL.toSeconds()));
  }

  /**
   * Estimates the remaining migration time from the stored and the current partition count; empty
   * unless the count has fallen.
   */
  private static Optional<Duration> migrationTimeLeft(ClusterStatus stored, ClusterStatus next) {
    return next.migration()
        .filter(MigrationStatus::inProgress)
        .flatMap(
            after ->
                stored
                    .migration()
                    .filter(before -> before.remainingPartitions() > after.remainingPartitions())
                    .map(
                        before ->
                            Duration.between(before.lastChecked(), after.lastChecked())
                                .multipliedBy(after.remainingPartitions())
                                .dividedBy(
                                    before.remainingPartitions() - after.remainingPartitions())))
        .filter(Duration::isPositive);
  }

  /**
   * No watch event reports the end of migrations, so the interval shrinks as the end approaches.
   * Migrations that take hours cost one reconcile per {@link #MAX_MIGRATION_POLL_INTERVAL}.
   */
  private static Duration migrationPollInterval(Duration left, ReconcileDelays delays) {
    Duration usual = delays.pollInterval();
    return left.compareTo(usual) < 0
        ? Collections.max(List.of(left, usual.dividedBy(4)))
        : clamped(
            Collections.min(List.of(left.dividedBy(16), MAX_MIGRATION_POLL_INTERVAL)), delays);
  }

  /**
   * Returns the poll interval for a cluster that is not stable. It grows with the time since the
   * last progress, because a blocked change can wait for days.
   */
  private static Duration pollInterval(ClusterStatus status, Instant now, ReconcileDelays delays) {
    Duration interval =
        status
            .migration()
            .filter(MigrationStatus::inProgress)
            .map(migration -> partOfAge(migration.lastChecked(), now, 8))
            .or(() -> status.lastReconcileTime().map(written -> partOfAge(written, now, 4)))
            .orElse(delays.pollInterval());
    return clamped(interval, delays);
  }

  /**
   * Returns the age of a timestamp divided by {@code parts}. If the timestamp is in the future
   * because the clock was set back, returns the whole time until the timestamp.
   */
  private static Duration partOfAge(Instant time, Instant now, int parts) {
    Duration age = Duration.between(time, now);
    return age.isNegative() ? age.negated() : age.dividedBy(parts);
  }
}
