package io.acko.adapters.simulation.scenario.shrink;

import io.acko.adapters.simulation.engine.decision.RandomChoice;
import io.acko.adapters.simulation.oracle.OracleViolation;
import io.acko.adapters.simulation.scenario.Scenario;
import io.acko.adapters.simulation.scenario.Simulation;
import io.acko.adapters.simulation.scenario.SimulationResult;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Simplifies a failing simulation run by delta debugging. It repeats the run with fewer random
 * choices (settings, actions and faults), and keeps each simplification with which the same check
 * still fails.
 *
 * <p>It first removes groups of similar choices, then shorter and shorter ranges of consecutive
 * choices. Then it reduces sizes and durations. The result is deterministic.
 */
public final class Shrinker {
  /** The default limit on the number of runs. That many runs take about a minute. */
  public static final int MAX_RUNS = 600;

  private final int mostRuns;
  private final Progress progress;

  public Shrinker() {
    this(MAX_RUNS, Progress.NONE);
  }

  public Shrinker(int mostRuns, Progress progress) {
    this.mostRuns = mostRuns;
    this.progress = progress;
  }

  /**
   * Shrinks a run.
   *
   * @param scenario supplies a fresh scenario for each run, since injected bugs may have state
   * @return empty if the run passes
   */
  public Optional<ShrinkResult> shrink(Supplier<Scenario> scenario) {
    SimulationResult failing = Simulation.run(scenario.get());
    return failing.violationsBySeverity().stream()
        .findFirst()
        .map(finding -> shrink(scenario, failing, finding));
  }

  private ShrinkResult shrink(
      Supplier<Scenario> scenario, SimulationResult failing, OracleViolation first) {
    ShrinkTrials trials = new ShrinkTrials(scenario, failing, first, mostRuns, progress);
    boolean smaller = !trials.accepts(List.of());
    while (smaller && !trials.isExhausted()) {
      smaller = families(trials);
      smaller |= parts(trials);
      smaller |= new ValueShrinker(trials).shrinkValues();
    }
    trials.shorten();
    return new ShrinkResult(
        trials.best(),
        trials.finding(trials.best()).orElse(first),
        failing.firedChoices().size(),
        trials.runs(),
        trials.isExhausted());
  }

  /**
   * Tries to remove each group of similar choices, the largest first. Returns whether any group was
   * removed.
   */
  private static boolean families(ShrinkTrials trials) {
    SortedMap<String, Integer> sizes = new TreeMap<>();
    trials.left().forEach(one -> sizes.merge(one.family(), 1, Integer::sum));
    List<String> families = new ArrayList<>(sizes.keySet());
    families.sort(Comparator.comparingInt((String family) -> -sizes.getOrDefault(family, 0)));
    boolean smaller = false;
    for (String family : families) {
      List<RandomChoice> others =
          trials.left().stream().filter(one -> !one.family().equals(family)).toList();
      smaller |= others.size() < trials.left().size() && trials.accepts(others);
    }
    return smaller;
  }

  /**
   * Tries to remove each half of the choices, then each quarter, and so on down to single choices.
   * Returns whether any choice was removed.
   */
  private static boolean parts(ShrinkTrials trials) {
    boolean smaller = false;
    int size = (trials.left().size() + 1) / 2;
    while (size >= 1 && !trials.left().isEmpty() && !trials.isExhausted()) {
      int at = 0;
      while (at < trials.left().size()) {
        List<RandomChoice> rest = new ArrayList<>(trials.left());
        rest.subList(at, Math.min(rest.size(), at + size)).clear();
        if (trials.accepts(rest)) {
          smaller = true;
        } else {
          at += size;
        }
      }
      size = size == 1 ? 0 : (size + 1) / 2;
    }
    return smaller;
  }

  /** Called after each run. */
  public interface Progress {
    Progress NONE = (_, _, _) -> {};

    /**
     * Reports progress.
     *
     * @param left the number of choices in the smallest failing run so far
     */
    void tried(int runs, int mostRuns, int left);
  }
}
