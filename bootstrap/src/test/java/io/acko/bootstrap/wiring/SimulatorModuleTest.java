package io.acko.bootstrap.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.scenario.Scenario;
import io.acko.adapters.simulation.scenario.Simulation;
import io.acko.adapters.simulation.scenario.SimulationResult;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("full")
class SimulatorModuleTest {
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5})
  void guiceWiringGivesTheSameRunAsDirectWiring(long seed) {
    AtomicInteger starts = new AtomicInteger();
    Scenario scenario = Scenario.shortSwarm(seed);

    SimulationResult wired =
        Simulation.run(
            scenario.wiredBy(
                (reconciliation, ports) -> {
                  starts.incrementAndGet();
                  return SimulatorModule.wire(reconciliation, ports);
                }));

    assertThat(starts).hasPositiveValue();
    assertThat(wired).isEqualTo(Simulation.run(scenario));
  }
}
