package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.aerospike.server.MeshSettings;
import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.engine.World;
import io.acko.adapters.simulation.oracle.DurabilityOracle;
import io.acko.domain.status.ClusterPhase;
import java.time.Duration;
import java.util.Optional;

/** A cluster with PVCs that hibernates and resumes under client writes. */
final class SleepingCluster {
  private static final Duration TIMEOUT = Duration.ofHours(1);

  final SimulationEnvironment env;
  final OracleSet oracles;

  /** Rewrites keys often, so that an isolated node would create conflicting versions. */
  final ClientLoad load;

  private final DurabilityOracle acknowledged;

  SleepingCluster(long seed) {
    env = new SimulationEnvironment(new Seed(seed), 300, MeshSettings.slow());
    oracles = new OracleSet(env);
    load = new ClientLoad(env, "test", 400, Duration.ofMillis(100), "load");
    acknowledged = oracles.judge(env, load.client());
  }

  SpecBuilder sheet() {
    return env.user().sheet();
  }

  void runs() {
    sheet().claims(true);
    env.operator().start();
    env.user().applySheet();
    await(ClusterPhase.COMPLETED);
    load.begin();
    env.world().run(Duration.ofMinutes(2));
  }

  /** Updates the spec without waiting. */
  void isToSleep(boolean asleep) {
    sheet().asleep(asleep);
    env.user().applySheet();
  }

  void sleeps() {
    isToSleep(true);
    await(ClusterPhase.HIBERNATED);
    assertThat(env.user().pods()).isEmpty();
  }

  void wakes() {
    isToSleep(false);
    long asleep = load.acknowledged();
    // Audit immediately, because a rewrite would hide a loss.
    await(() -> load.acknowledged() > asleep);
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

  void await(World.Condition happens) {
    assertThat(env.world().runUntil(happens, TIMEOUT))
        .as(() -> "" + env.user().cluster().map(one -> one.clusterStatus().phaseReason()))
        .isTrue();
  }
}
