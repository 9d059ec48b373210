package io.acko.adapters.simulation.scenario;

import io.acko.domain.status.ClusterPhase;
import java.time.Duration;
import java.util.Optional;

/**
 * A fixed sequence: create, scale up with a rolling restart, scale down, invalid spec,
 * force-reconcile, valid spec.
 */
final class BasicWorkload {
  private static final Duration PATIENCE = Duration.ofMinutes(20);

  private BasicWorkload() {}

  static void play(SimulationEnvironment stage) {
    SimulatedUser user = stage.user();
    stage.operator().start();
    user.sheet().size(2);
    user.applySheet();
    until(stage, ClusterPhase.COMPLETED);
    user.sheet().size(3).label("team", "blue");
    user.applySheet();
    stage.world().run(Duration.ofMinutes(2));
    until(stage, ClusterPhase.COMPLETED);
    user.sheet().size(2);
    user.applySheet();
    stage.world().run(Duration.ofMinutes(2));
    until(stage, ClusterPhase.COMPLETED);
    user.sheet().enterprise(true);
    user.applySheet();
    until(stage, ClusterPhase.BACKOFF_ACTIVE);
    user.force();
    stage.world().run(Duration.ofMinutes(1));
    user.sheet().enterprise(false);
    user.applySheet();
    stage.world().run(Duration.ofMinutes(1));
  }

  private static void until(SimulationEnvironment stage, ClusterPhase phase) {
    stage
        .world()
        .runUntil(
            () ->
                stage
                    .user()
                    .cluster()
                    .flatMap(cluster -> cluster.clusterStatus().phase())
                    .equals(Optional.of(phase)),
            PATIENCE);
  }
}
