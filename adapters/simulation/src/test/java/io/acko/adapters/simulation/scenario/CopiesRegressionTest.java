package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.scenario.Scenario.Profile;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Seeds in which the status or the simulator once miscounted the copies of a record. */
@Tag("full")
class CopiesRegressionTest {
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "an isolated server misses a query, chaos, 1000662",
    "an outdated cache shows an isolated server as never started, swarm, 1001565",
    "an isolated server gets a write after the others have rebalanced, short, 1302114",
    "a rebalance drops replicas before the status is written, short, 1001340",
    "an nsup cycle precedes the rebalance to a lower factor, short, 1001391",
    "a node is split off while another is drained, short, 1200154",
    "a replacement is cut off before it is ready, swarm, 1302106"
  })
  void hasNoViolations(String situation, String profile, long seed) {
    SimulationResult outcome = Simulation.run(Scenario.of(Profile.parse(profile), seed));

    assertThat(outcome.violations()).as(() -> situation + ": " + outcome.text()).isEmpty();
  }
}
