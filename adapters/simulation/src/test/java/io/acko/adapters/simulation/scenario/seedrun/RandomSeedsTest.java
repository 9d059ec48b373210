package io.acko.adapters.simulation.scenario.seedrun;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.scenario.Scenario;
import io.acko.adapters.simulation.scenario.Scenario.Profile;
import io.acko.adapters.simulation.scenario.Simulation;
import io.acko.adapters.simulation.scenario.SimulationResult;
import io.acko.adapters.simulation.scenario.shrink.Shrinker;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * Runs seeds of the {@link ProfileMix}, and replays one in 49 from its recorded choices.
 *
 * <p>{@code -Dseeds=200000} and {@code -Dseeds.from=1001} set the range. {@code -Dseed=27
 * -Dprofile=durability} replays one seed with its trace.
 */
class RandomSeedsTest {
  private static final long FROM = Long.getLong("seeds.from", 1);

  /** Coprime with the mix's period of 20, so that every profile is replayed. */
  private static final int AGAIN = 49;

  private static final int WHOLE_TRACE = 1_000_000;
  private static final int PROGRESS_REPORTS = 20;
  private static final long ENOUGH_TO_MEET_ALL = 1_000;
  private static final List<String> REQUIRED_COVERAGE =
      List.of(
          "event: PermanentError",
          "event: CircuitBreakerActive",
          "event: CircuitBreakerHalfOpen",
          "event: ReconcileRecovered",
          "event: RackScaled",
          "closed: InputChanged",
          "closed: Forced",
          "closed: TrialSucceeded",
          "response: 409",
          "response: 429",
          "response: 500",
          "response: 503",
          "response: none",
          "deleted clusters",
          "operator crashes",
          "dropped watches",
          "clock changes",
          "delayed writes",
          "upgrades",
          "refills",
          "cold starts with records",
          "failed reads",
          "fencing writes");

  private final Queue<String> different = new ConcurrentLinkedQueue<>();

  long defaultSeeds() {
    return 20;
  }

  @Test
  @DisabledIfSystemProperty(named = "seed", matches = ".+")
  void allSeedsPass() {
    long seeds = Long.getLong("seeds", defaultSeeds());
    SeedRunSummary summary =
        new SeedRunner(ProfileMix::of, this::runAndSometimesReplay, RandomSeedsTest::printProgress)
            .run(FROM, seeds);

    System.out.print(summary.text());
    System.out.println("coverage: " + summary.coverage());
    assertThat(different).isEmpty();
    assertThat(summary.failures()).as(() -> report(summary)).isZero();
    if (seeds >= ENOUGH_TO_MEET_ALL) {
      assertThat(summary.coverage().keySet()).containsAll(REQUIRED_COVERAGE);
    }
  }

  @Test
  @EnabledIfSystemProperty(named = "seed", matches = ".+")
  void replaysOneSeed() {
    Profile profile = Profile.parse(System.getProperty("profile", "swarm"));
    SimulationResult outcome =
        Simulation.run(Scenario.of(profile, Long.getLong("seed", 1)), WHOLE_TRACE);

    System.out.println(outcome.text());
    assertThat(outcome.passed()).isTrue();
  }

  private SimulationResult runAndSometimesReplay(Scenario scenario) {
    SimulationResult outcome = Simulation.run(scenario);
    if (scenario.seed() % AGAIN == 1) {
      SimulationResult again = Simulation.run(scenario.withChoices(outcome.choices()));
      if (again.traceHash() != outcome.traceHash()
          || !again.firedChoices().equals(outcome.firedChoices())) {
        different.add(outcome.profile().text() + " " + outcome.seed());
      }
    }
    return outcome;
  }

  private static String report(SeedRunSummary summary) {
    return FailureReport.of(
        summary,
        failed -> Scenario.of(failed.profile(), failed.seed()),
        new Shrinker(Shrinker.MAX_RUNS, RandomSeedsTest::printProgress),
        LocalDate.now(ZoneId.systemDefault()));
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
