package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.scenario.Scenario.SetupHook;
import java.util.Locale;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Typical operator bugs that random seeds must detect. They measure the strength of the oracles.
 */
enum KnownBug {
  PRECONDITION_SKIPPED(WritePathBugs::preconditionSkipped, "FencingOracle"),
  CONFLICT_COUNTED_AS_FAILURE(WritePathBugs::conflictCounted, "TransientFailureOracle"),
  UNKNOWN_TREATED_AS_READY(WritePathBugs::unknownTreatedAsReady, "NoDisruptionOnUnknownOracle"),
  JITTER_WITHOUT_BOUND(WritePathBugs::jitterWithoutBound, "TransientFailureOracle"),
  BREAKER_RESET_BY_RESTART(
      SafetyBugs::breakerForgottenByNewProcesses,
      "PermanentFailureOracle",
      "TransientFailureOracle"),
  STATUS_BEFORE_EFFECT(WritePathBugs::statusBeforeEffect, "StatusAccuracyOracle"),
  COUNTERS_READ_WITHOUT_SIZE(
      WritePathBugs::countersWithoutSize,
      "AvailabilityOracle",
      "LastReplicaOracle",
      "DurabilityOracle"),
  REQUEST_READ_AS_CAPACITY(WritePathBugs::requestReadAsCapacity, "VolumeSizeOracle"),
  PVC_DELETED_FIRST(WritePathBugs::pvcDeletedFirst, "WriteBudgetOracle"),
  TWO_DISRUPTIONS_IN_ONE_PLAN(SafetyBugs::twoAtOnce, "OneDisruptionOracle", "AvailabilityOracle"),
  PDB_FROZEN_WHILE_OPEN(SafetyBugs::pdbFrozenWhileOpen, "EvictionOracle"),
  FENCE_IGNORED(WritePathBugs::fenceIgnored, "FencingOracle"),
  NOT_CLOSED_BY_CHANGED_INPUT(WritePathBugs::changedInputIgnored, "BreakerExitOracle"),
  EVENT_IN_EVERY_RECONCILE(
      WritePathBugs::eventInEveryReconcile, "EventDedupOracle", "IdempotenceOracle");

  private final Supplier<SetupHook> factory;
  private final Set<String> oracles;

  KnownBug(Supplier<SetupHook> factory, String... detectingOracles) {
    this.factory = factory;
    this.oracles = Set.of(detectingOracles);
  }

  /** Returns a new instance, since a bug may have state. */
  SetupHook inject() {
    return factory.get();
  }

  /** The oracles of which at least one must detect the bug. */
  Set<String> oracles() {
    return oracles;
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
