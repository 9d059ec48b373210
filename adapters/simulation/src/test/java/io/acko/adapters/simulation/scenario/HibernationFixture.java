package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.aerospike.server.MeshSettings;
import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.oracle.DurabilityOracle;
import io.acko.domain.status.ClusterPhase;
import java.time.Duration;
import java.util.Optional;

/** A cluster with PVCs that hibernates and resumes under client writes. */
final class HibernationFixture {
  private static final Duration TIMEOUT = Duration.ofHours(1);

  final SimulationEnvironment env;
  final OracleSet oracles;

  /** Rewrites keys often, so that an isolated node would create conflicting versions. */
  final ClientLoad load;

  private final DurabilityOracle acknowledged;

  HibernationFixture(long seed) {
    env = new SimulationEnvironment(new Seed(seed), 300, MeshSettings.slow());
    // Only with this policy can a partial cluster lose writes.
    env.user().spec().conflictsByGeneration();
    oracles = new OracleSet(env);
    load = new ClientLoad(env, "test", 400, Duration.ofMillis(100), "load");
    acknowledged = oracles.checkDurability(env, load.client());
  }

  SpecBuilder spec() {
    return env.user().spec();
  }

  void start() {
    spec().pvcs(true);
    env.operator().start();
    env.user().applySpec();
    await(ClusterPhase.COMPLETED);
    load.begin();
    env.engine().run(Duration.ofMinutes(2));
  }

  /** Updates the spec without waiting. */
  void setHibernated(boolean isHibernating) {
    spec().hibernated(isHibernating);
    env.user().applySpec();
  }

  void hibernate() {
    setHibernated(true);
    await(ClusterPhase.HIBERNATED);
    assertThat(env.user().pods()).isEmpty();
  }

  void resume() {
    setHibernated(false);
    long isHibernating = load.acknowledged();
    // Audit immediately, because a rewrite would hide a loss.
    await(() -> load.acknowledged() > isHibernating);
    acknowledged.requireAll();
    await(ClusterPhase.COMPLETED);
  }

  void await(ClusterPhase phase) {
    await(
        () ->
            env.user()
                .cluster()
                .flatMap(one -> one.clusterStatus().phase())
                .equals(Optional.of(phase)));
  }

  void await(SimulationEngine.Condition happens) {
    assertThat(env.engine().runUntil(happens, TIMEOUT))
        .as(() -> "" + env.user().cluster().map(one -> one.clusterStatus().phaseReason()))
        .isTrue();
  }
}
