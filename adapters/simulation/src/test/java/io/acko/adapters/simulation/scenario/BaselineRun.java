package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** A fault-free run that runs with faults are compared with. */
record BaselineRun(SimulationResult outcome) {
  /** Coprime with the three faults per write, so that a sample has each of them. */
  private static final int SAMPLE_STEP = 13;

  /** Returns the runs of a sweep for the full tier. */
  static List<Scenario> sample(List<Scenario> all) {
    return select(all, at -> at % SAMPLE_STEP == 0);
  }

  /** Returns the other runs of a sweep, which are for the nightly tier. */
  static List<Scenario> remainder(List<Scenario> all) {
    return select(all, at -> at % SAMPLE_STEP != 0);
  }

  private static List<Scenario> select(List<Scenario> all, IntPredicate position) {
    return IntStream.range(0, all.size()).filter(position).mapToObj(all::get).toList();
  }

  static BaselineRun of(Scenario scenario) {
    return new BaselineRun(Simulation.run(scenario));
  }

  /**
   * Requires that each fault fires, the end state is equal, and each object gets at most one extra
   * write (B080).
   */
  void requireSameOutcome(List<Scenario> disturbed) {
    assertThat(outcome.violations()).as(outcome::text).isEmpty();
    disturbed.parallelStream().map(BaselineRun::of).forEach(this::requireSameOutcome);
  }

  void requireWithin(Map<String, Integer> undisturbed, int crashes) {
    assertThat(outcome.writeCounts())
        .allSatisfy(
            (what, times) ->
                assertThat(times)
                    .as(what)
                    .isLessThanOrEqualTo(undisturbed.getOrDefault(what, 0) + crashes));
  }

  private void requireSameOutcome(BaselineRun other) {
    other.requireWithin(outcome.writeCounts(), 1);
    assertThat(other.outcome.violations()).as(other.outcome::text).isEmpty();
    assertThat(other.outcome.endState()).isEqualTo(outcome.endState());
    assertThat(other.outcome)
        .as("the fault fired")
        .matches(
            run ->
                run.traceHash() != outcome.traceHash()
                    || run.coverage().containsKey("response: none"));
  }
}
