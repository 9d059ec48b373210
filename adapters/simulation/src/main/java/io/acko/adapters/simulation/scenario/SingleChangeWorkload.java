package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.scenario.Scenario.Profile;
import io.acko.domain.status.ClusterPhase;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** Applies one change to a cluster under client writes. */
final class SingleChangeWorkload {
  private static final Duration TIMEOUT = Duration.ofMinutes(20);

  /** How long the simulation always runs between two steps of the workload. */
  private static final Duration AT_LEAST = Duration.ofMinutes(2);

  /** The changes that are reverted afterwards. */
  private static final Set<Profile> REVERTED =
      EnumSet.of(Profile.INVALID_SPEC_REVERTED, Profile.PAUSED_CHANGE, Profile.HIBERNATION);

  private SingleChangeWorkload() {}

  static void run(SimulationEnvironment env, HistoryLoad load, Profile change) {
    SpecBuilder specBuilder = env.user().spec();
    begin(specBuilder, change);
    env.operator().start();
    env.user().applySpec();
    env.engine().runUntil(() -> isCompleted(env), TIMEOUT);
    load.begin();
    env.engine().run(AT_LEAST);
    applyChange(specBuilder, change);
    env.user().applySpec();
    env.engine().run(AT_LEAST);
    if (REVERTED.contains(change)) {
      specBuilder.enterprise(false).paused(false).hibernated(false);
      env.user().applySpec();
      env.engine().run(AT_LEAST);
    }
    env.engine().runUntil(() -> isCompleted(env), TIMEOUT);
  }

  /** Prepares the initial spec that the change needs, such as two racks for a rack removal. */
  private static void begin(SpecBuilder specBuilder, Profile change) {
    if (change == Profile.RACK_REMOVAL) {
      specBuilder.racks(2);
    } else if (change == Profile.RACK_ADDITION) {
      specBuilder.racks(1);
    }
    specBuilder.pvcs(change == Profile.ROLL_WITH_PVCS || change == Profile.HIBERNATION);
    specBuilder.dynamicConfig(change == Profile.DYNAMIC_CONFIG_CHANGE);
  }

  private static void applyChange(SpecBuilder specBuilder, Profile change) {
    switch (change) {
      case ROLL, ROLL_WITH_PVCS -> specBuilder.image("aerospike:ce-8.1.2.0");
      case GROW -> specBuilder.size(specBuilder.size() + 1);
      case SHRINK -> specBuilder.size(specBuilder.size() - 1);
      case RACK_ADDITION -> specBuilder.racks(2);
      case RACK_REMOVAL -> specBuilder.racks(1);
      case REPLICATION_FACTOR_CHANGE -> specBuilder.replicationFactor(3);
      case DYNAMIC_CONFIG_CHANGE ->
          specBuilder.protoFdMax(16_000).logLevels(List.of("any warning", "hb debug"));
      case RESTART_ON_DEMAND -> specBuilder.operation("PodRestart", "all");
      case INVALID_SPEC_REVERTED -> specBuilder.enterprise(true);
      case PAUSED_CHANGE -> specBuilder.paused(true).image("aerospike:ce-8.1.2.0");
      case HIBERNATION -> specBuilder.hibernated(true);
      case BASIC,
          SWARM,
          SHORT,
          CHAOS,
          SPEC_FUZZ,
          REVERTS,
          MISTAKES,
          POLICIES,
          DURABILITY,
          DELETES,
          BUSY,
          BACKUPS,
          ROUTINE ->
          throw new IllegalArgumentException(change.name());
    }
  }

  private static boolean isCompleted(SimulationEnvironment env) {
    return env.user().isInPhase(ClusterPhase.COMPLETED);
  }
}
