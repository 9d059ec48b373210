package io.acko.adapters.simulation.scenario;

import io.acko.domain.status.ClusterPhase;
import java.time.Duration;

/**
 * A fixed sequence: create, scale up with a rolling restart, scale down, invalid spec,
 * force-reconcile, valid spec.
 */
final class BasicWorkload {
  private static final Duration TIMEOUT = Duration.ofMinutes(20);

  private BasicWorkload() {}

  static void run(SimulationEnvironment env) {
    SimulatedUser user = env.user();
    env.operator().start();
    user.spec().size(2);
    user.applySpec();
    until(env, ClusterPhase.COMPLETED);
    user.spec().size(3).pullSecret("blue");
    user.applySpec();
    env.engine().run(Duration.ofMinutes(2));
    until(env, ClusterPhase.COMPLETED);
    user.spec().size(2);
    user.applySpec();
    env.engine().run(Duration.ofMinutes(2));
    until(env, ClusterPhase.COMPLETED);
    user.spec().enterprise(true);
    user.applySpec();
    until(env, ClusterPhase.BACKOFF_ACTIVE);
    user.force();
    env.engine().run(Duration.ofMinutes(1));
    user.spec().enterprise(false);
    user.applySpec();
    env.engine().run(Duration.ofMinutes(1));
  }

  private static void until(SimulationEnvironment env, ClusterPhase phase) {
    env.engine().runUntil(() -> env.user().isInPhase(phase), TIMEOUT);
  }
}
