package io.acko.adapters.simulation.scenario.seedrun;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.scenario.Scenario;
import io.acko.adapters.simulation.scenario.SimulationResult;
import io.acko.adapters.simulation.scenario.shrink.Shrinker;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the first seeds of the {@link ProfileMix}. {@link BulkSeedsTest} runs thousands. */
class RandomSeedsTest {
  /** Every profile runs at least once in this many consecutive seeds. */
  private static final int MIX_PERIOD = 20;

  /** The last seed that this class runs. */
  static final int LAST_SEED = 3 * MIX_PERIOD;

  /** Coprime with the mix's period of 20, so that a long run replays every profile. */
  private static final int REPLAY_PERIOD = 49;

  private static final int PROGRESS_REPORTS = 20;

  @Test
  void firstSeedsPass() {
    assertSeedsPass(1, MIX_PERIOD);
  }

  @Test
  @Tag("full")
  void furtherSeedsPass() {
    assertSeedsPass(1 + MIX_PERIOD, LAST_SEED - MIX_PERIOD);
  }

  private static void assertSeedsPass(long from, long count) {
    SeedRunSummary summary = run(from, count);

    assertThat(summary.failures()).as(() -> report(summary)).isZero();
  }

  /** Runs a range of seeds on all cores, and replays some from their recorded choices. */
  static SeedRunSummary run(long from, long count) {
    Queue<String> different = new ConcurrentLinkedQueue<>();
    SeedRunSummary summary =
        new SeedRunner(
                ProfileMix::of,
                scenario -> runAndSometimesReplay(scenario, different),
                RandomSeedsTest::printProgress)
            .run(from, count);

    System.out.print(summary.text());
    assertThat(different).as("seeds whose replay differs").isEmpty();
    return summary;
  }

  private static SimulationResult runAndSometimesReplay(
      Scenario scenario, Queue<String> different) {
    SimulationResult outcome = FindingsLog.OF_THE_BUILD.run(scenario);
    if (scenario.seed() % REPLAY_PERIOD == 1) {
      SimulationResult again = SeedRunner.runWithTimeLimit(scenario.withChoices(outcome.choices()));
      if (again.traceHash() != outcome.traceHash()
          || !again.firedChoices().equals(outcome.firedChoices())) {
        different.add(outcome.profile().text() + " " + outcome.seed());
      }
    }
    return outcome;
  }

  static String report(SeedRunSummary summary) {
    return FailureReport.of(
        summary,
        failed -> Scenario.of(failed.profile(), failed.seed()),
        new Shrinker(Shrinker.MAX_RUNS, RandomSeedsTest::printProgress));
  }

  private static void printProgress(int runs, int mostRuns, int left) {
    if (runs % 50 == 0) {
      System.out.printf("%d of at most %d runs, %d decisions left%n", runs, mostRuns, left);
    }
  }

  private static void printProgress(long done, long all, long failed, Duration took) {
    if (done < all && done * PROGRESS_REPORTS / all > (done - 1) * PROGRESS_REPORTS / all) {
      System.out.printf("%d of %d seeds, %d failed, %d s%n", done, all, failed, took.toSeconds());
    }
  }
}
