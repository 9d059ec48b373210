package io.acko.adapters.simulation.scenario.shrink;

import io.acko.adapters.simulation.engine.decision.ChoiceScript;
import io.acko.adapters.simulation.engine.decision.FiredChoice;
import io.acko.adapters.simulation.engine.decision.RandomChoice;
import io.acko.adapters.simulation.engine.decision.RandomChoice.Setting;
import io.acko.adapters.simulation.oracle.OracleViolation;
import io.acko.adapters.simulation.scenario.Scenario;
import io.acko.adapters.simulation.scenario.Simulation;
import io.acko.adapters.simulation.scenario.SimulationResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Repeats a failing simulation run with candidates, which are simplified lists of its random
 * choices. Keeps the smallest run in which the same oracle (a correctness check) still reports a
 * violation of the same kind.
 */
final class ShrinkTrials {
  private final Supplier<Scenario> scenario;
  private final OracleViolation original;
  private final int mostRuns;
  private final Shrinker.Progress progress;
  private SimulationResult best;

  /** Added to every candidate. Empty until {@link #shorten} sets the length of the workload. */
  private List<RandomChoice> kept = List.of();

  private int runs;

  ShrinkTrials(
      Supplier<Scenario> scenario,
      SimulationResult failing,
      OracleViolation original,
      int mostRuns,
      Shrinker.Progress progress) {
    this.scenario = scenario;
    this.best = failing;
    this.original = original;
    this.mostRuns = mostRuns;
    this.progress = progress;
  }

  /** Runs a candidate, and makes it the current best if it still fails. */
  boolean accepts(List<RandomChoice> candidate) {
    if (isExhausted()) {
      return false;
    }
    runs++;
    List<RandomChoice> all = new ArrayList<>(kept);
    all.addAll(candidate);
    SimulationResult outcome = Simulation.run(scenario.get().withChoices(new ChoiceScript(all)));
    boolean found = finding(outcome).isPresent();
    if (found) {
      best = outcome;
    }
    progress.tried(runs, mostRuns, best.firedChoices().size());
    return found;
  }

  Optional<OracleViolation> finding(SimulationResult outcome) {
    return outcome.violations().stream().filter(original::isSameKindAs).findFirst();
  }

  /** Returns the choices that can still be removed. */
  List<RandomChoice> left() {
    return best.choices().all().stream().filter(one -> !kept.contains(one)).toList();
  }

  /** Tries to end the workload shortly after the last remaining choice. */
  void shorten() {
    Duration last =
        best.firedChoices().stream()
            .map(FiredChoice::at)
            .reduce(Duration.ZERO, (_, later) -> later);
    Duration length = Duration.ofMinutes(1 + last.toMinutes());
    kept = List.of(new Setting("workload", "length", length.toString()));
    if (!accepts(left())) {
      kept = List.of();
    }
  }

  boolean isExhausted() {
    return runs >= mostRuns;
  }

  int runs() {
    return runs;
  }

  SimulationResult best() {
    return best;
  }
}
