package io.acko.adapters.simulation.scenario;

import io.acko.domain.status.ClusterPhase;
import java.time.Duration;
import java.util.Optional;

/**
 * A fixed sequence: create, scale up with a rolling restart, scale down, invalid spec,
 * force-reconcile, valid spec.
 */
final class BasicWorkload {
  private static final Duration TIMEOUT = Duration.ofMinutes(20);

  private BasicWorkload() {}

  static void play(SimulationEnvironment env) {
    SimulatedUser user = env.user();
    env.operator().start();
    user.sheet().size(2);
    user.applySheet();
    until(env, ClusterPhase.COMPLETED);
    user.sheet().size(3).label("team", "blue");
    user.applySheet();
    env.world().run(Duration.ofMinutes(2));
    until(env, ClusterPhase.COMPLETED);
    user.sheet().size(2);
    user.applySheet();
    env.world().run(Duration.ofMinutes(2));
    until(env, ClusterPhase.COMPLETED);
    user.sheet().enterprise(true);
    user.applySheet();
    until(env, ClusterPhase.BACKOFF_ACTIVE);
    user.force();
    env.world().run(Duration.ofMinutes(1));
    user.sheet().enterprise(false);
    user.applySheet();
    env.world().run(Duration.ofMinutes(1));
  }

  private static void until(SimulationEnvironment env, ClusterPhase phase) {
    env.world()
        .runUntil(
            () ->
                env.user()
                    .cluster()
                    .flatMap(cluster -> cluster.clusterStatus().phase())
                    .equals(Optional.of(phase)),
            TIMEOUT);
  }
}
