package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.aerospike.server.MeshSettings;
import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.oracle.DurabilityOracle;
import java.time.Duration;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** With replication factor 3, a node may fail while the operator disrupts a different one. */
@Tag("full")
class ReplicationFactorThreeTest {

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
    DurabilityOracle acknowledged = oracles.checkDurability(env, load.client());
    env.operator().start();
    SpecBuilder specBuilder = env.user().spec().size(5).replicationFactor(3).protoFdMax(15_000);
    env.user().applySpec();
    env.engine().run(SETTLE_TIME);
    load.begin();
    specBuilder.size(size).protoFdMax(size == 5 ? 16_000 : 15_000);
    env.user().applySpec();
    env.engine().runUntil(() -> env.user().pods().getLast().terminating(), SETTLE_TIME);
    env.engine().run(Duration.ofSeconds(secondsLater));
    assertThat(new TrueClusterHealth(env).isHealthy()).isFalse();

    new NodeFaults(env).failNode(env.user().pods().getFirst());

    env.engine().run(SETTLE_TIME);
    oracles.convergence().requireWithin(ConvergenceDeadline.of(env));
    acknowledged.requireAll();
    assertThat(oracles.violations().all()).isEmpty();
  }
}
