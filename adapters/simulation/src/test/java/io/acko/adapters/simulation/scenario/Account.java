package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;

/** A fault-free run that runs with faults are compared with. */
record Account(SimulationResult outcome) {

  static Account of(Scenario scenario) {
    return new Account(Simulation.run(scenario));
  }

  /**
   * Requires that each fault fires, the end state is equal, and each object gets at most one extra
   * write (B080).
   */
  void requireAlike(List<Scenario> disturbed) {
    assertThat(outcome.findings()).as(outcome::text).isEmpty();
    disturbed.parallelStream().map(Account::of).forEach(this::requireAlike);
  }

  void requireWithin(Map<String, Integer> undisturbed, int crashes) {
    assertThat(outcome.turnover())
        .allSatisfy(
            (what, times) ->
                assertThat(times)
                    .as(what)
                    .isLessThanOrEqualTo(undisturbed.getOrDefault(what, 0) + crashes));
  }

  private void requireAlike(Account other) {
    other.requireWithin(outcome.turnover(), 1);
    assertThat(other.outcome.findings()).as(other.outcome::text).isEmpty();
    assertThat(other.outcome.picture()).isEqualTo(outcome.picture());
    assertThat(other.outcome)
        .as("the fault fired")
        .matches(
            run ->
                run.traceHash() != outcome.traceHash()
                    || run.tally().containsKey("response: none"));
  }
}
