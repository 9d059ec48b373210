package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.scenario.Scenario.Disturbance;
import java.util.Locale;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Typical operator bugs that random seeds must detect. They measure the strength of the oracles.
 */
enum PlantedFault {
  PRECONDITION_SKIPPED(Plants::preconditionSkipped, "FencingOracle"),
  CONFLICT_COUNTED_AS_FAILURE(Plants::conflictCounted, "TransientFailureOracle"),
  UNKNOWN_TREATED_AS_READY(Plants::unknownTakenForReady, "NoDisruptionOnUnknownOracle"),
  JITTER_WITHOUT_BOUND(Plants::jitterWithoutBound, "TransientFailureOracle"),
  BREAKER_RESET_BY_RESTART(
      Misdeeds::breakerForgottenByNewProcesses, "PermanentFailureOracle", "TransientFailureOracle"),
  STATUS_BEFORE_EFFECT(Plants::statusBeforeEffect, "StatusAccuracyOracle"),
  COUNTERS_READ_WITHOUT_SIZE(
      Plants::countersWithoutSize, "AvailabilityOracle", "LastReplicaOracle", "DurabilityOracle"),
  PVC_DELETED_FIRST(Plants::claimDeletedFirst, "WriteBudgetOracle"),
  TWO_DISRUPTIONS_IN_ONE_PLAN(Misdeeds::twoAtOnce, "OneDisruptionOracle", "AvailabilityOracle"),
  FENCE_IGNORED(Plants::fenceIgnored, "FencingOracle"),
  NOT_CLOSED_BY_CHANGED_INPUT(Plants::blindToChangedInput, "BreakerExitOracle"),
  EVENT_IN_EVERY_RECONCILE(Plants::eventInEveryPass, "EventDedupOracle", "IdempotenceOracle");

  private final Supplier<Disturbance> planting;
  private final Set<String> finders;

  PlantedFault(Supplier<Disturbance> planting, String... finders) {
    this.planting = planting;
    this.finders = Set.of(finders);
  }

  /** Returns a new instance, since a bug may have state. */
  Disturbance plant() {
    return planting.get();
  }

  /** The oracles of which at least one must detect the bug. */
  Set<String> finders() {
    return finders;
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
