package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.engine.decision.ChoiceScript;
import io.acko.adapters.simulation.operator.InjectedBug;
import io.acko.adapters.simulation.oracle.OracleViolation;
import io.acko.application.reconcile.IoRequest;
import io.acko.application.reconcile.IoResponse;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.plan.WriteStep;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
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

  @ParameterizedTest
  @CsvSource({"ENTERPRISE_SECTION, true", "CRASHING_IMAGE, false"})
  void removedPodsReturnBeforeTheCorrection(String edit, String deletes) {
    SimulationResult outcome = Simulation.run(withRemoval(edit, deletes));

    assertThat(outcome.violations()).as(outcome::text).isEmpty();
  }

  @Test
  void breakerStaysOpenWhenTheFailedPodIsRestored() {
    SimulationResult outcome =
        Simulation.run(
            Scenario.of(Scenario.Profile.MISTAKES, 1)
                .withChoices(
                    ChoiceScript.NONE
                        .setting(
                            "mistake",
                            "edit",
                            "plain: spec.aerospikeConfig.network.service.address = \"192.0.2.1\"")
                        .setting("mistake", "no preflight", "true")
                        .setting("mistake", "lasts", "PT1M")
                        .setting("removal", "planned", "true")));

    assertThat(outcome.violations()).as(outcome::text).isEmpty();
  }

  @Test
  void oracleDetectsAStatefulSetThatIsNotRestored() {
    InjectedBug neverScalesUp =
        new InjectedBug() {
          @Override
          public Optional<IoResponse> fakeResponse(IoRequest call) {
            return call instanceof IoRequest.Write(var owner, WriteStep.Scale _)
                    && owner.status().breaker().opening().isPresent()
                ? Optional.of(new IoResponse.Executed(new StepOutcome.Unchanged()))
                : Optional.empty();
          }
        };

    SimulationResult outcome =
        Simulation.run(withRemoval("ENTERPRISE_SECTION", "false").with(neverScalesUp));

    assertThat(outcome.violations()).map(OracleViolation::oracle).contains("RepairOracle");
  }

  private static Scenario withRemoval(String edit, String deletes) {
    return Scenario.of(Scenario.Profile.MISTAKES, 1)
        .withChoices(
            ChoiceScript.NONE
                .setting("mistake", "edit", "two-namespaces: " + edit)
                .setting("mistake", "lasts", "PT1M")
                .setting("removal", "planned", "true")
                .setting("removal", "deletes", deletes));
  }
}
