package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.oracle.Findings;
import io.acko.adapters.simulation.oracle.WriteEconomy;
import io.acko.adapters.simulation.world.Seed;
import io.acko.adapters.simulation.world.World;
import java.util.ArrayList;
import java.util.List;

/** A run with what the operator made and deleted in it, to be held against another. */
record Account(Outcome outcome, WriteEconomy economy, Findings findings) {

  static Account of(Scenario scenario) {
    Findings findings = new Findings(new World(new Seed(1)));
    List<WriteEconomy> kept = new ArrayList<>();
    Outcome outcome =
        Simulation.run(
            scenario.with(
                stage -> {
                  scenario.disturbance().disturb(stage);
                  kept.add(new WriteEconomy(stage.kubernetes().store(), findings));
                  stage.kubernetes().store().listen(kept.getFirst());
                }));
    return new Account(outcome, kept.getFirst(), findings);
  }

  /**
   * Each has one fault, which has to fire, and has to end like this run at one more write an object
   * at most (B080).
   */
  void requireAlike(List<Scenario> disturbed) {
    assertThat(outcome.findings()).as(outcome::text).isEmpty();
    disturbed.parallelStream().map(Account::of).forEach(this::requireAlike);
  }

  private void requireAlike(Account other) {
    other.economy.requireWithin(economy.counts(), 1);
    assertThat(other.outcome.findings()).as(other.outcome::text).isEmpty();
    assertThat(other.findings.all()).isEmpty();
    assertThat(other.outcome.picture()).isEqualTo(outcome.picture());
    assertThat(other.outcome)
        .as("the fault fired")
        .matches(
            run ->
                run.traceHash() != outcome.traceHash() || run.tally().containsKey("answer: none"));
  }
}
