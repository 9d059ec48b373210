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
}
