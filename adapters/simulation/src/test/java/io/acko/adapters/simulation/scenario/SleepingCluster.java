package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.aerospike.server.MeshSettings;
import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.engine.World;
import io.acko.adapters.simulation.oracle.DurabilityOracle;
import io.acko.domain.status.ClusterPhase;
import java.time.Duration;
import java.util.Optional;

/** A cluster on claims that is put to sleep and woken while clients go on trying to write. */
final class SleepingCluster {
  private static final Duration PATIENCE = Duration.ofHours(1);

  final SimulationEnvironment stage;
  final OracleSet jury;

  /** Each key is written again and again: who is alone for a moment begins anew with it. */
  final ClientLoad load;

  private final DurabilityOracle acknowledged;

  SleepingCluster(long seed) {
    stage = new SimulationEnvironment(new Seed(seed), 300, MeshSettings.slow());
    jury = new OracleSet(stage);
    load = new ClientLoad(stage, "test", 400, Duration.ofMillis(100), "load");
    acknowledged = jury.judge(stage, load.client());
  }

  SpecBuilder sheet() {
    return stage.user().sheet();
  }

  void runs() {
    sheet().claims(true);
    stage.operator().start();
    stage.user().applySheet();
    await(ClusterPhase.COMPLETED);
    load.begin();
    stage.world().run(Duration.ofMinutes(2));
  }

  /** Asks for it, whatever comes of it. */
  void isToSleep(boolean asleep) {
    sheet().asleep(asleep);
    stage.user().applySheet();
  }

  void sleeps() {
    isToSleep(true);
    await(ClusterPhase.HIBERNATED);
    assertThat(stage.user().pods()).isEmpty();
  }

  void wakes() {
    isToSleep(false);
    long asleep = load.acknowledged();
    // At once: what is written again after its loss would hide it.
    await(() -> load.acknowledged() > asleep);
    acknowledged.requireAll();
    await(ClusterPhase.COMPLETED);
  }

  void await(ClusterPhase phase) {
    await(
        () ->
            stage
                .user()
                .cluster()
                .flatMap(one -> one.clusterStatus().phase())
                .equals(Optional.of(phase)));
  }

  void await(World.Condition happens) {
    assertThat(stage.world().runUntil(happens, PATIENCE))
        .as(() -> "" + stage.user().cluster().map(one -> one.clusterStatus().phaseReason()))
        .isTrue();
  }
}
