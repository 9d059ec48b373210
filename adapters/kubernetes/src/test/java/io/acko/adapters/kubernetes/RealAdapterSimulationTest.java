package io.acko.adapters.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.scenario.Scenario;
import io.acko.adapters.simulation.scenario.Simulation;
import io.acko.adapters.simulation.scenario.SimulationEnvironment;
import io.acko.adapters.simulation.scenario.SimulationResult;
import io.acko.adapters.testkit.apiclient.QueuedExecutor;
import io.acko.adapters.testkit.apiclient.SimulatedHttp;
import io.acko.adapters.testkit.apiserver.ApiRequestHandler;
import io.acko.adapters.testkit.apiserver.WatchStreams;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the simulation with the real Kubernetes adapter, including informers, serialization, patches
 * and failure mapping.
 */
class RealAdapterSimulationTest {
  private static final int SEEDS = Integer.getInteger("wire.seeds", 6);

  static List<Long> seeds() {
    return Optional.ofNullable(Long.getLong("seed"))
        .map(List::of)
        .orElse(LongStream.rangeClosed(1, SEEDS).boxed().toList());
  }

  @Test
  @Tag("full")
  void basicWorkloadMatchesSimulatedAdapter() {
    SimulationResult wire =
        Simulation.run(Scenario.basic().with(RealAdapterSimulationTest::fairly));
    assertThat(wire.violations()).as(wire.text()).isEmpty();
    assertThat(plain(wire)).isEqualTo(plain(Simulation.run(Scenario.basic())));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  @Tag("nightly")
  void oraclesPassUnderTransportFaults(long seed) {
    SimulationResult wire =
        Simulation.run(Scenario.of(seed).with(RealAdapterSimulationTest::roughly));
    assertThat(wire.violations()).as(wire.text()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2})
  @Tag("nightly")
  void losesNoAcknowledgedWrite(long seed) {
    SimulationResult wire =
        Simulation.run(Scenario.durability(seed).with(RealAdapterSimulationTest::roughly));

    assertThat(wire.violations()).as(wire.text()).isEmpty();
  }

  private static void fairly(SimulationEnvironment env) {
    connect(env, streamsOf(env), false);
  }

  private static void roughly(SimulationEnvironment env) {
    connect(env, streamsOf(env), true);
  }

  private static WatchStreams streamsOf(SimulationEnvironment env) {
    return new WatchStreams(env.engine(), env.kubernetes().store());
  }

  private static void connect(SimulationEnvironment env, WatchStreams streams, boolean rough) {
    QueuedExecutor executor = new QueuedExecutor();
    ApiRequestHandler handler =
        new ApiRequestHandler(
            env.kubernetes().store(), StoreWriter.OPERATOR, env.kubernetes().api()::write);
    SimulatedHttp http = new SimulatedHttp(handler, streams, executor);
    if (rough) {
      http.setFaults(new RandomTransportFaults(env.engine(), streams));
    }
    env.engine().afterEachEvent(http::settle);
    env.operator()
        .setConnector(
            onChange -> new WirePorts(http, env.kubernetes(), env.engine().clock(), onChange));
  }

  /** Removes UIDs, which differ between runs, and empty fields, which are not sent. */
  private static List<String> plain(SimulationResult outcome) {
    return outcome.endState().stream()
        .map(line -> line.replaceAll("\"uid\":\"[0-9a-f-]+\"", "\"uid\""))
        .map(line -> line.replace("\"annotations\":{},", ""))
        .toList();
  }
}
