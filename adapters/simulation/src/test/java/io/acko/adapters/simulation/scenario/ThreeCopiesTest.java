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

/** With three copies two nodes may be away: the one that is taken, and one that fails meanwhile. */
class ThreeCopiesTest {

  private static final Duration LONG_ENOUGH = Duration.ofMinutes(10);

  static Stream<Arguments> moments() {
    return IntStream.of(0, 1, 3, 8, 15, 25, 40)
        .boxed()
        .flatMap(seconds -> Stream.of(Arguments.of(seconds, 5), Arguments.of(seconds, 4)));
  }

  @ParameterizedTest
  @MethodSource("moments")
  void aNodeThatFailsDuringARollOrAShrinkCostsNoRecord(int secondsLater, int size) {
    SimulationEnvironment stage =
        new SimulationEnvironment(new Seed(secondsLater), 300, MeshSettings.slow());
    OracleSet jury = new OracleSet(stage);
    ClientLoad load = new ClientLoad(stage);
    DurabilityOracle acknowledged = jury.judge(stage, load.client());
    stage.operator().start();
    SpecBuilder sheet = stage.user().sheet().size(5).copies(3).files(15_000);
    stage.user().applySheet();
    stage.world().run(LONG_ENOUGH);
    load.begin();
    sheet.size(size).files(size == 5 ? 16_000 : 15_000);
    stage.user().applySheet();
    stage.world().runUntil(() -> stage.user().pods().getLast().terminating(), LONG_ENOUGH);
    stage.world().run(Duration.ofSeconds(secondsLater));
    assertThat(new TrueClusterHealth(stage).holds()).isFalse();

    new NodeFaults(stage).lose(stage.user().pods().getFirst());

    stage.world().run(LONG_ENOUGH);
    jury.stability().requireWithin(ConvergenceDeadline.of(stage));
    acknowledged.requireAll();
    assertThat(jury.findings().all()).isEmpty();
  }
}
