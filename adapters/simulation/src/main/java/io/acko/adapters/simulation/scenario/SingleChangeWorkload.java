package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.scenario.Scenario.Profile;
import io.acko.domain.status.ClusterPhase;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;

/**
 * Applies one change to a cluster under client writes.
 */
final class SingleChangeWorkload {
  private static final Duration PATIENCE = Duration.ofMinutes(20);
  private static final Duration AT_LEAST = Duration.ofMinutes(2);

  /**
   * The changes that are reverted afterwards.
   */
  private static final Set<Profile> REVERTED =
      EnumSet.of(Profile.INVALID_SPEC_REVERTED, Profile.PAUSED_CHANGE, Profile.HIBERNATION);

  private SingleChangeWorkload() {}

  static void play(SimulationEnvironment stage, ClientLoad load, Profile change) {
    SpecBuilder sheet = stage.user().sheet();
    begin(sheet, change);
    stage.operator().start();
    stage.user().applySheet();
    stage.world().runUntil(() -> isCompleted(stage), PATIENCE);
    load.begin();
    stage.world().run(AT_LEAST);
    applyChange(sheet, change);
    stage.user().applySheet();
    stage.world().run(AT_LEAST);
    if (REVERTED.contains(change)) {
      sheet.enterprise(false).paused(false).asleep(false);
      stage.user().applySheet();
      stage.world().run(AT_LEAST);
    }
    stage.world().runUntil(() -> isCompleted(stage), PATIENCE);
  }

  private static void begin(SpecBuilder sheet, Profile change) {
    if (change == Profile.RACK_REMOVAL) {
      sheet.racks(2);
    } else if (change == Profile.RACK_ADDITION) {
      sheet.racks(1);
    }
    sheet.claims(change == Profile.ROLL_WITH_PVCS || change == Profile.HIBERNATION);
    sheet.live(change == Profile.DYNAMIC_CONFIG_CHANGE);
  }

  private static void applyChange(SpecBuilder sheet, Profile change) {
    switch (change) {
      case ROLL, ROLL_WITH_PVCS -> sheet.image("aerospike:ce-8.1.2.0");
      case GROW -> sheet.size(sheet.size() + 1);
      case SHRINK -> sheet.size(sheet.size() - 1);
      case RACK_ADDITION -> sheet.racks(2);
      case RACK_REMOVAL -> sheet.racks(1);
      case REPLICATION_FACTOR_CHANGE -> sheet.copies(3);
      case DYNAMIC_CONFIG_CHANGE -> sheet.files(16_000);
      case RESTART_ON_DEMAND -> sheet.operation("PodRestart", "all");
      case INVALID_SPEC_REVERTED -> sheet.enterprise(true);
      case PAUSED_CHANGE -> sheet.paused(true).image("aerospike:ce-8.1.2.0");
      case HIBERNATION -> sheet.asleep(true);
      case BASIC, SWARM, SHORT, CHAOS, SPEC_FUZZ, DURABILITY ->
          throw new IllegalArgumentException(change.name());
    }
  }

  private static boolean isCompleted(SimulationEnvironment stage) {
    return stage
        .user()
        .cluster()
        .flatMap(cluster -> cluster.clusterStatus().phase())
        .equals(Optional.of(ClusterPhase.COMPLETED));
  }
}
