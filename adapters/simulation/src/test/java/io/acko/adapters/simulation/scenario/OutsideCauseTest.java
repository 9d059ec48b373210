package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.engine.decision.ChoiceScript;
import io.acko.adapters.simulation.operator.InjectedBug;
import io.acko.adapters.simulation.oracle.OracleViolation;
import io.acko.application.reconcile.IoRequest;
import io.acko.application.reconcile.IoResponse;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.plan.StepOutcome;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Causes outside the spec, as scripts of the profile {@code policies}. */
class OutsideCauseTest {

  /** These causes once opened the breaker for half an hour. */
  @Tag("full")
  @ParameterizedTest
  @CsvSource({
    "STORAGE_CLASS_FIXED, LARGER_PVCS",
    "LIMIT_RANGE_DEFAULT, IMAGE",
    "FAULTY_INJECTOR, IMAGE",
    "POD_UPDATES_MUTATED, POD_LABEL"
  })
  void changeGoesOnAfterTheCure(String restriction, String change) {
    SimulationResult outcome = Simulation.run(scenario(restriction, change));

    assertThat(outcome.violations()).as(outcome::text).isEmpty();
  }

  @Tag("full")
  @ParameterizedTest
  @CsvSource({
    "PDB_ZERO_DENIED, CONFIG",
    "CLOSED_PDB_DENIED, CREATION",
    "CLOSED_PDB_DENIED, CONFIG",
    "CLOSED_PDB_DENIED, SCALE_UP"
  })
  void changeGoesOnAfterAPolicyAboutPdbs(String restriction, String change) {
    SimulationResult outcome = Simulation.run(scenario(restriction, change));

    assertThat(outcome.violations()).as(outcome::text).isEmpty();
  }

  @Test
  void oracleDetectsARefusalThatIsCalledPermanent() {
    Scenario scenario = scenario("STORAGE_CLASS_FIXED", "LARGER_PVCS");

    assertThat(Simulation.run(scenario.with(new RefusalCalledPermanent())).violations())
        .filteredOn(violation -> violation.oracle().equals("OutsideCauseOracle"))
        .map(OracleViolation::message)
        .anyMatch(message -> message.contains("is called permanent"))
        .anyMatch(message -> message.contains("did not go on"));
  }

  private static Scenario scenario(String restriction, String change) {
    return Scenario.of(Scenario.Profile.POLICIES, 1)
        .withChoices(
            ChoiceScript.NONE
                .setting("policy", "restriction", restriction)
                .setting("policy", "change", change)
                .setting("policy", "lasts", "PT12M"));
  }

  /** Blames the spec for every write that the API server refuses. */
  private static final class RefusalCalledPermanent implements InjectedBug {

    @Override
    public IoResponse onResponse(IoRequest call, IoResponse response) {
      if (!(response instanceof IoResponse.Executed(StepOutcome.Failed(Failure failure)))) {
        return response;
      }
      return new IoResponse.Executed(
          new StepOutcome.Failed(
              new Failure.Rejected(FailureReason.REJECTED_BY_API_SERVER, failure.message())));
    }
  }
}
