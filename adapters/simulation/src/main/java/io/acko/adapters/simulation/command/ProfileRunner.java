package io.acko.adapters.simulation.command;

import io.acko.adapters.simulation.scenario.Scenario;
import io.acko.adapters.simulation.scenario.seedrun.FailureReport;
import io.acko.adapters.simulation.scenario.seedrun.SeedRunSummary;
import io.acko.adapters.simulation.scenario.seedrun.SeedRunner;
import io.acko.adapters.simulation.scenario.shrink.ScenarioSource;
import io.acko.adapters.simulation.scenario.shrink.ShrinkReport;
import io.acko.adapters.simulation.scenario.shrink.ShrinkResult;
import io.acko.adapters.simulation.scenario.shrink.Shrinker;
import io.acko.adapters.simulation.scenario.timeline.RunRecording;
import io.acko.adapters.simulation.scenario.timeline.SeedReplay;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;

/** Runs {@code acko simulate --profile}: replays one seed, runs a range, or shrinks a failure. */
final class ProfileRunner {
  private static final int PROGRESS_REPORTS = 10;
  private static final int RUNS_PER_REPORT = 5;
  private static final Duration MAX_REPORT_INTERVAL = Duration.ofSeconds(30);

  private final PrintWriter out;
  private final PrintWriter err;
  private final ToIntFunction<RunRecording> presenter;
  private Duration lastReport = Duration.ZERO;

  /**
   * Creates a runner.
   *
   * @param presenter prints one run and returns the exit code
   */
  ProfileRunner(PrintWriter out, PrintWriter err, ToIntFunction<RunRecording> presenter) {
    this.out = out;
    this.err = err;
    this.presenter = presenter;
  }

  /** Replays one run and lists its random choices. */
  int one(Scenario scenario) {
    return replay(scenario, "profile " + scenario.profile().text());
  }

  private int replay(Scenario scenario, String title) {
    SeedReplay replay = new SeedReplay(scenario);
    int code = presenter.applyAsInt(replay.recording(title));
    out.println();
    out.println(
        replay.outcome().firedChoices().size() + " random choices, in chronological order:");
    ShrinkReport.lines(replay.outcome()).forEach(out::println);
    replay
        .outcome()
        .exemptions()
        .forEach((exemption, count) -> out.println("Exemption " + exemption + ": " + count));
    out.flush();
    return code;
  }

  /** Runs a range of seeds on all cores and reports the first failures. */
  int many(SimulationProfile profile, long from, long count) {
    SeedRunSummary summary =
        new SeedRunner(seed -> profile.scenario(seed), this::printProgress).run(from, count);
    String report =
        FailureReport.of(
            summary,
            failed -> Scenario.of(failed.profile(), failed.seed()),
            new Shrinker(Shrinker.MAX_RUNS, this::printProgress));
    out.print(report);
    out.println(count + " seeds from " + from + ": " + summary.failures() + " failed");
    out.print(summary.text());
    out.flush();
    return summary.failures() == 0 ? 0 : 1;
  }

  /** Shrinks a failing run and prints the result. */
  int shrunk(Supplier<Scenario> scenario) {
    Optional<ShrinkResult> small =
        new Shrinker(Shrinker.MAX_RUNS, this::printProgress).shrink(scenario);
    if (small.isEmpty()) {
      out.println("This seed passes, so there is nothing to shrink.");
      out.flush();
      return 0;
    }
    Scenario left = scenario.get().withChoices(small.get().choices());
    int code = replay(left, "profile " + left.profile().text() + ", shrunk");
    ScenarioSource source = new ScenarioSource(small.get());
    out.println();
    out.print(ShrinkReport.of(small.get()));
    out.println();
    out.println(
        "Regression test for "
            + "adapters/simulation/src/test/java/io/acko/adapters/simulation/scenario/"
            + source.className()
            + ".java:");
    out.println();
    out.print(source.text());
    out.flush();
    return code;
  }

  private void printProgress(long done, long all, long failed, Duration took) {
    boolean another = done * PROGRESS_REPORTS / all > (done - 1) * PROGRESS_REPORTS / all;
    if (done < all && (another || took.minus(lastReport).compareTo(MAX_REPORT_INTERVAL) >= 0)) {
      lastReport = took;
      err.println(done + " of " + all + " seeds, " + failed + " failed");
      err.flush();
    }
  }

  private void printProgress(int runs, int mostRuns, int left) {
    if (runs % RUNS_PER_REPORT == 0) {
      err.println(runs + " of at most " + mostRuns + " runs, " + left + " choices left");
      err.flush();
    }
  }
}
