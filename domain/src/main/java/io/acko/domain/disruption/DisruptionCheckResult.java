package io.acko.domain.disruption;

import io.acko.domain.disruption.checks.BrokenPodRefills;
import io.acko.domain.disruption.checks.DisruptionGuard;
import io.acko.domain.disruption.checks.FailedSafetyCheck;
import io.acko.domain.disruption.checks.PlannedRefills;
import io.acko.domain.disruption.checks.RecordCountCheck;
import io.acko.domain.disruption.checks.SafetyResult;
import io.acko.domain.disruption.facts.DisruptionRequest;
import io.acko.domain.disruption.facts.EffectClassifier;
import io.acko.domain.disruption.facts.SafetyContext;
import io.acko.domain.disruption.tracking.RefillTracker;
import io.acko.domain.disruption.tracking.SizeFlapping;
import io.acko.domain.observation.FirstKeyReading;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.Disruption;
import io.acko.domain.status.DisruptionType;
import io.acko.domain.status.PersistedOperatorState;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Whether the operator may stop a pod now. Such a stop is called a disruption.
 *
 * <p>The check has two phases, because Aerospike nodes need some seconds to notice a failure. When
 * the safety checks first pass, the operator records the disruption in the status. The operator may
 * act when the checks pass again after a delay. The cluster key, an ID that changes whenever a node
 * joins or leaves, must be the same both times. {@code DisruptionPlanner} describes the protocol.
 */
public sealed interface DisruptionCheckResult {
  /** Both phases have passed. The disruption is already recorded in the status. */
  record Granted() implements DisruptionCheckResult {}

  /** The first phase has passed. Store the state and check again after {@code remaining}. */
  record AwaitingConfirmation(PersistedOperatorState state, Duration remaining)
      implements DisruptionCheckResult {}

  /** At least one safety check has failed. */
  record Denied(List<FailedSafetyCheck> blockers) implements DisruptionCheckResult {
    public Denied {
      blockers = List.copyOf(blockers);
    }
  }

  /** Runs the safety checks and compares the result with the recorded disruption. */
  static DisruptionCheckResult of(
      SafetyContext cluster, DisruptionRequest request, ReconcileDelays delays) {
    SafetyContext context = cluster.with(EffectClassifier.classify(request, cluster));
    return switch (DisruptionGuard.check(context)) {
      case SafetyResult.Unsafe(List<FailedSafetyCheck> found) -> new Denied(found);
      case SafetyResult.Safe(String key) ->
          confirm(pending(context, request, key), delay(request.type(), context, delays), context);
    };
  }

  /**
   * Grants the disruption if it is already recorded and the delay has passed. A disruption that is
   * not recorded yet is recorded now. It is also recorded again if its time is in the future, or if
   * it is a refill whose entry is too old.
   */
  private static DisruptionCheckResult confirm(
      Disruption requested, Duration delay, SafetyContext context) {
    PersistedOperatorState storedState = context.operatorState();
    Optional<Disruption> recorded =
        storedState
            .journal()
            .recorded()
            .filter(one -> one.isSameAs(requested))
            .filter(one -> !one.startTime().isAfter(context.now()))
            .filter(
                one ->
                    one.refill().isEmpty()
                        || context
                            .now()
                            .isBefore(
                                one.startTime().plus(delay).plus(RefillTracker.MAX_RECORD_AGE)));
    if (recorded.isEmpty()) {
      return new AwaitingConfirmation(
          storedState.withJournal(journal -> journal.withRecorded(requested)), delay);
    }
    Duration remaining =
        delay.minus(Duration.between(firstReading(recorded.get(), context), context.now()));
    return remaining.isPositive()
        ? new AwaitingConfirmation(storedState, remaining)
        : new Granted();
  }

  /**
   * Returns when the delay between the two phases began.
   *
   * <p>Usually the delay only has to prove that the cluster key is steady. It then counts from the
   * first reading of that key, which may be during the migrations after the previous restart. In
   * the other cases, such as a repair, the delay also covers events that the key does not show. It
   * then counts from the time at which the disruption was recorded.
   */
  private static Instant firstReading(Disruption recorded, SafetyContext context) {
    // Whether the delay may begin before the disruption was recorded.
    boolean overlaps =
        switch (recorded.type()) {
          case DisruptionType.Restart _ -> recorded.refill().isEmpty();
          case DisruptionType.ScaleDown _ -> !SizeFlapping.isPossible(context);
          case DisruptionType.Hibernation _ -> true;
          case DisruptionType.Repair _ -> false;
        };
    return context
        .observed()
        .aerospike()
        .firstKeyReading()
        .filter(first -> overlaps && first.clusterKey().equals(recorded.clusterKey()))
        .filter(_ -> !hasAdmittedEviction(context.observed()))
        .map(FirstKeyReading::at)
        .filter(recorded.startTime()::isAfter)
        .orElse(recorded.startTime());
  }

  /**
   * Returns whether a pod is about to be evicted. The API server lists such a pod in the PDB's
   * status after it has admitted the eviction, until the pod is deleted.
   */
  private static boolean hasAdmittedEviction(ObservedCluster observed) {
    return observed
        .object(observed.resource().names().disruptionBudget())
        .filter(pdb -> !pdb.body().map("status").map("disruptedPods").entries().isEmpty())
        .isPresent();
  }

  private static Disruption pending(SafetyContext context, DisruptionRequest request, String key) {
    SortedMap<String, Uid> pods = context.uids(request.pods());
    DisruptionType type =
        switch (request.type()) {
          case DisruptionType.ScaleDown(String set, int replicas, var _) ->
              new DisruptionType.ScaleDown(set, replicas, RecordCountCheck.toKeep(context));
          case DisruptionType.Restart(var reason, var _) ->
              new DisruptionType.Restart(reason, PlannedRefills.plan(context));
          case DisruptionType.Repair(var reason, var _) ->
              new DisruptionType.Repair(reason, BrokenPodRefills.plan(context));
          case DisruptionType.Hibernation _ -> request.type();
        };
    return new Disruption(
        type, pods, !context.targetIsDown(), key, context.now().truncatedTo(ChronoUnit.MILLIS));
  }

  private static Duration delay(
      DisruptionType type, SafetyContext context, ReconcileDelays delays) {
    Duration window = delays.stabilityWindow(context.observed().resource());
    return switch (type) {
      case DisruptionType.Restart _, DisruptionType.Repair _, DisruptionType.Hibernation _ ->
          window;
      case DisruptionType.ScaleDown _ ->
          SizeFlapping.isPossible(context)
              ? Collections.max(List.of(window, delays.scaleDownDelay()))
              : window;
    };
  }
}
