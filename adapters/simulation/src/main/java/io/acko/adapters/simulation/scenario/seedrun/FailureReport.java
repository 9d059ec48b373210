package io.acko.adapters.simulation.scenario.seedrun;

import io.acko.adapters.simulation.scenario.Scenario;
import io.acko.adapters.simulation.scenario.SimulationResult;
import io.acko.adapters.simulation.scenario.shrink.ScenarioSource;
import io.acko.adapters.simulation.scenario.shrink.ShrinkReport;
import io.acko.adapters.simulation.scenario.shrink.Shrinker;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Formats a failed seed with the commands to replay and shrink it. */
public final class FailureReport {
  private static final int SHRUNK = 2;

  private FailureReport() {}

  /**
   * Returns a short report of one failure. The report has room for only a few violations, so it
   * lists those that block a release first.
   */
  public static String of(SimulationResult failed) {
    String arguments = failed.profile().text() + " --seed " + failed.seed();
    return String.join(
        "\n",
        failed.violationsBySeverity().stream()
            .limit(3)
            .map(found -> failed.profile().text() + " " + failed.seed() + ": " + found)
            .collect(Collectors.joining("\n")),
        "  release: " + (failed.blocksRelease() ? "blocked" : "not blocked"),
        "  commit:  " + BuildCommit.ofThisBuild(),
        "  replay:  bootstrap/bin/acko simulate --profile " + arguments,
        "  shrink:  bootstrap/bin/acko simulate --profile " + arguments + " --shrink",
        "");
  }

  /** Returns the report with the shrunk run and its regression test. */
  public static String shrunk(
      SimulationResult failed, Supplier<Scenario> scenario, Shrinker shrinker) {
    return of(failed)
        + shrinker
            .shrink(scenario)
            .map(small -> ShrinkReport.of(small) + "\n" + new ScenarioSource(small).text())
            .orElse("  the failure did not reproduce: the run is not deterministic\n");
  }

  /** Reports the first failures. Shrinks only a few, since each takes up to a minute. */
  public static String of(
      SeedRunSummary summary, Function<SimulationResult, Scenario> scenario, Shrinker shrinker) {
    List<SimulationResult> failed = summary.failed();
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < failed.size(); i++) {
      SimulationResult one = failed.get(i);
      text.append(i < SHRUNK ? shrunk(one, () -> scenario.apply(one), shrinker) : of(one));
    }
    return text.toString();
  }
}
