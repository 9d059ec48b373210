package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.aerospike.server.MeshSettings;
import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.oracle.DurabilityOracle;
import java.time.Duration;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** With replication factor 3, a node may fail while the operator disrupts a different one. */
class ThreeCopiesTest {

  private static final Duration SETTLE_TIME = Duration.ofMinutes(10);

  static Stream<Arguments> moments() {
    return IntStream.of(0, 1, 3, 8, 15, 25, 40)
        .boxed()
        .flatMap(seconds -> Stream.of(Arguments.of(seconds, 5), Arguments.of(seconds, 4)));
  }

  @ParameterizedTest
  @MethodSource("moments")
  void nodeFailureDuringRestartOrScaleDownLosesNothing(int secondsLater, int size) {
    SimulationEnvironment env =
        new SimulationEnvironment(new Seed(secondsLater), 300, MeshSettings.slow());
    OracleSet oracles = new OracleSet(env);
    ClientLoad load = new ClientLoad(env);
    DurabilityOracle acknowledged = oracles.judge(env, load.client());
    env.operator().start();
    SpecBuilder specBuilder = env.user().sheet().size(5).copies(3).files(15_000);
    env.user().applySheet();
    env.world().run(SETTLE_TIME);
    load.begin();
    specBuilder.size(size).files(size == 5 ? 16_000 : 15_000);
    env.user().applySheet();
    env.world().runUntil(() -> env.user().pods().getLast().terminating(), SETTLE_TIME);
    env.world().run(Duration.ofSeconds(secondsLater));
    assertThat(new TrueClusterHealth(env).holds()).isFalse();

    new NodeFaults(env).lose(env.user().pods().getFirst());

    env.world().run(SETTLE_TIME);
    oracles.stability().requireWithin(ConvergenceDeadline.of(env));
    acknowledged.requireAll();
    assertThat(oracles.findings().all()).isEmpty();
  }
}
