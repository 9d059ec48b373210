package io.acko.adapters.simulation.command;

import io.acko.adapters.simulation.report.ScenarioVerdict;
import io.acko.adapters.simulation.report.ScenarioVerdict.Outcome;
import io.acko.adapters.simulation.scenario.demo.StandardScenario;
import io.acko.adapters.simulation.scenario.script.ScriptRunner;
import io.acko.adapters.simulation.scenario.timeline.RunRecording;
import io.acko.adapters.ui.file.InputCluster;
import io.acko.domain.status.Category;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Reason;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Runs one scenario for one cluster at several fills. A fill is the used percentage of the storage.
 * Every reported fill comes from an actual run.
 */
final class ScenarioTrials {
  private static final int FULL = 100;
  private static final String FILL_IS_NOT_THE_CAUSE =
      "The run does not pass with almost empty storage either.";

  private final StandardScenario scenario;
  private final InputCluster cluster;
  private final Map<String, Integer> deletes;
  private final long seed;
  private final NavigableMap<Integer, Trial> trials = new TreeMap<>();

  /**
   * One run. Its verdict decides the row in the printed table, the exit code and the HTML report.
   */
  record Trial(
      StandardScenario scenario, int fillPercent, RunRecording run, ScenarioVerdict verdict) {
    Trial withNote(String note) {
      return new Trial(scenario, fillPercent, run, verdict.withNote(note));
    }
  }

  ScenarioTrials(
      StandardScenario scenario, InputCluster cluster, Map<String, Integer> deletes, long seed) {
    this.deletes = deletes;
    this.scenario = scenario;
    this.cluster = cluster;
    this.seed = seed;
  }

  /**
   * Returns the run with the highest fill that passes. If no fill passes, returns the run at 0%.
   */
  Trial atHighestFill() {
    OptionalInt highest = searchBelow(FULL);
    Trial trial = Objects.requireNonNull(trials.get(highest.orElse(0)));
    if (highest.isEmpty()) {
      return trial.withNote("This happens even with almost empty storage.");
    }
    return Optional.ofNullable(trials.higherEntry(trial.fillPercent()))
        .map(
            next ->
                trial.withNote(
                    "At " + next.getKey() + "%: " + next.getValue().verdict().explanation()))
        .orElse(trial);
  }

  /**
   * Returns the run with the user's fill. If that run fails, a note names a lower fill that passes,
   * if one exists.
   */
  Trial at(int fillPercent) {
    Trial trial = run(fillPercent, _ -> false);
    if (trial.verdict().passed() || fillPercent == 0) {
      return trial;
    }
    OptionalInt highest = searchBelow(fillPercent);
    return trial.withNote(
        highest.isPresent()
            ? "→ Keep the storage at most "
                + highest.getAsInt()
                + "% full. A run with that fill passed."
            : FILL_IS_NOT_THE_CAUSE);
  }

  /** Returns whether a run at 0% has taken place, and has brought deleted records back. */
  boolean lostDeletesWhenEmpty() {
    Trial empty = trials.get(0);
    return empty != null && empty.verdict().outcome() == Outcome.LOSES_DELETES;
  }

  private OptionalInt searchBelow(int tooFull) {
    return FillSearch.highest(scenario.estimatedFill(cluster, deletes), tooFull, this::survives);
  }

  /**
   * Returns whether the run with this fill passes. To save time, a run ends as soon as writes stop
   * or records are evicted. Only the run at 0% continues, because it may be reported even if it
   * fails.
   */
  private boolean survives(int fillPercent) {
    Predicate<ClusterStatus> hasFailed =
        status ->
            fillPercent > 0
                && (status.problem(Category.STOP_WRITES).isPresent()
                    || status.problem(Reason.RECORDS_EVICTED).isPresent());
    return run(fillPercent, hasFailed).verdict().passed();
  }

  private Trial run(int fillPercent, Predicate<ClusterStatus> endsEarly) {
    String title = cluster.key() + ": " + scenario.text() + ", " + fillPercent + "% full";
    RunRecording run =
        ScriptRunner.run(scenario.script(cluster, fillPercent, deletes, seed), title, endsEarly);
    Trial trial = new Trial(scenario, fillPercent, run, ScenarioVerdict.of(run));
    trials.put(fillPercent, trial);
    return trial;
  }
}
