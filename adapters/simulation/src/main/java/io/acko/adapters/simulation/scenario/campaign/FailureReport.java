package io.acko.adapters.simulation.scenario.campaign;

import io.acko.adapters.simulation.oracle.OracleViolation;
import io.acko.adapters.simulation.scenario.CounterfactualRun;
import io.acko.adapters.simulation.scenario.Scenario;
import io.acko.adapters.simulation.scenario.SimulationResult;
import io.acko.adapters.simulation.scenario.shrink.ScenarioSource;
import io.acko.adapters.simulation.scenario.shrink.ShrinkReport;
import io.acko.adapters.simulation.scenario.shrink.Shrinker;
import java.time.LocalDate;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** What to know of a failed run: how to see it again, how to keep it, and the smallest like it. */
public final class FailureReport {
  private static final String SEEDS = "adapters/simulation/src/test/resources/seeds.txt";
  private static final int SHRUNK = 2;

  private FailureReport() {}

  /** In a few lines. */
  public static String of(SimulationResult failed, LocalDate today) {
    String world = failed.profile().text() + " --seed " + failed.seed();
    return String.join(
        "\n",
        failed.findings().stream()
            .limit(3)
            .map(found -> failed.profile().text() + " " + failed.seed() + ": " + found)
            .collect(Collectors.joining("\n")),
        "  commit:  " + BuildCommit.ofThisBuild(),
        "  replay:  bootstrap/bin/acko simulate --world " + world,
        "  shrink:  bootstrap/bin/acko simulate --world " + world + " --shrink",
        "  for ever, as a line of " + SEEDS + ":",
        "  " + line(failed, today),
        "");
  }

  /** The line that plays a run in every build from now on. */
  static String line(SimulationResult failed, LocalDate today) {
    String why =
        failed.findings().stream().map(OracleViolation::oracle).findFirst().orElse("nothing");
    return failed.profile().text() + " " + failed.seed() + " " + today + " " + why;
  }

  /** In a few lines, with the smallest run like it and the source of its test. */
  public static String shrunk(
      SimulationResult failed, Supplier<Scenario> scenario, Shrinker shrinker, LocalDate today) {
    return of(failed, today)
        + CounterfactualRun.of(failed, scenario.get())
            .map(second -> "  " + second.text() + "\n")
            .orElse("")
        + shrinker
            .shrink(scenario)
            .map(small -> ShrinkReport.of(small) + "\n" + new ScenarioSource(small).text())
            .orElse("  a second run of it found nothing: it does not follow from its seed\n");
  }

  /** The first failures; the first few are made small, which takes up to a minute for each. */
  public static String of(
      SeedRunSummary summary,
      Function<SimulationResult, Scenario> scenario,
      Shrinker shrinker,
      LocalDate today) {
    List<SimulationResult> failed = summary.failed();
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < failed.size(); i++) {
      SimulationResult one = failed.get(i);
      text.append(
          i < SHRUNK ? shrunk(one, () -> scenario.apply(one), shrinker, today) : of(one, today));
    }
    return text.toString();
  }
}
