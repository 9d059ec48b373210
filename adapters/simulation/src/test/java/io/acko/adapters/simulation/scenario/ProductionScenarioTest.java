package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.aerospike.server.MeshSettings;
import io.acko.adapters.simulation.engine.decision.ChoiceScript;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Changes that once stopped writes, evicted records or waited for no reason on server 8.1.2. */
@Tag("full")
class ProductionScenarioTest {
  @ParameterizedTest(name = "{0} with {2}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          UPGRADE            | 0 | pvcs=true,fill percent=55
          UPGRADE            | 0 | pvcs=true,fill percent=55,forbids holds=true
          SCALE_DOWN         | 0 | index percent=73
          REPLICAS           | 0 | index percent=73,dynamic config=true
          UPGRADE            | 0 | pvcs=true,size=2,fill percent=50,earlier eviction=true,dead percent=24
          SCALE_UP           | 1 | size=2,earlier eviction=true
          EVICTION_THRESHOLD | 6 | fill percent=30,evict percent=60,dynamic config=true
          DRAIN              | 0 | pvcs=true,fill percent=32,evict percent=50,ttl percent=0
          EVICTION_THRESHOLD | 20 | pvcs=true,fill percent=30,ttl percent=0
          """)
  void changeDoesNoHarmAndWaitsOnlyForRoom(String change, String percent, String cluster) {
    ChoiceScript choices =
        ChoiceScript.NONE
            .setting("change", "number 1", change)
            .setting("change", "percent 1", percent);
    for (String setting : cluster.split(",", -1)) {
      String[] parts = setting.split("=", 2);
      choices = choices.setting("cluster", parts[0], parts[1]);
    }
    Scenario scenario =
        Scenario.of(Scenario.Profile.ROUTINE, 1)
            .withServers(MeshSettings.fast())
            .withChoices(choices);

    assertThat(Simulation.run(scenario).violations()).isEmpty();
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "the next reconcile is a minute after the recount, routine, 1200010",
    "a drained node stops counting above its threshold, routine, 1200070",
    "a restarted node stops counting above its threshold, routine, 1200410",
    "a scale-down follows a truncation, short, 1200431",
    "a drain follows a scale-down to two pods, short, 1200595",
    "the replacement of an evicted pod is killed, short, 1200493",
    "a replacement that ran alone is deleted by force, chaos, 1300602",
    "a disk was filled to the threshold before a truncation, reverts, 1300427",
    "a restart follows a lower factor before the recount, routine, 1300290",
    "a limit is raised twice during a rollout, routine, 25",
    "evicted records return after a reset and a scale-down, short, 1200700",
    "the recount follows the last scale-down, routine, 1302450",
    "the StatefulSet of one rack is deleted, swarm, 1301946",
    "the cutoff is removed while the status cannot be written, swarm, 1302666"
  })
  void seedHasNoViolations(String situation, String profile, long seed) {
    SimulationResult outcome = Simulation.run(Scenario.of(Scenario.Profile.parse(profile), seed));

    assertThat(outcome.violations()).as(() -> situation + ": " + outcome.text()).isEmpty();
  }
}
