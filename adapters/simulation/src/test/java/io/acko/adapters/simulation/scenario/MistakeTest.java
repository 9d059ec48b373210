package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.engine.decision.ChoiceScript;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Mistakes that once could not be corrected, as scripts of the profile {@code mistakes}. */
@Tag("full")
class MistakeTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          CREATION | webhook | plain: spec.k8sNodeBlockList = ["host-a","host-b","host-c","host-d","host-e","host-f","host-g","host-h"]
          CREATION | webhook | racks: spec.rackConfig.racks[1].id = 22
          HIBERNATION | resumes with it | racks: spec.rackConfig.racks[1].id = 22
          CREATION | webhook | storage: spec.storage.volumes[0].aerospike.path = "/opt/aerospike/dtaa"
          CREATION | two nodes | plain: spec.aerospikeConfig.service.migrate-threads = 0
          """)
  void revertEndsReady(String moment, String flags, String edit) {
    ChoiceScript choices =
        ChoiceScript.NONE
            .setting("mistake", "edit", edit)
            .setting("mistake", "moment", moment)
            .setting("mistake", "lasts", "PT4M");
    for (String flag : flags.split(",", -1)) {
      choices = choices.setting("mistake", flag, "true");
    }

    SimulationResult outcome =
        Simulation.run(Scenario.of(Scenario.Profile.MISTAKES, 1).withChoices(choices));

    assertThat(outcome.violations()).as(outcome::text).isEmpty();
  }
}
