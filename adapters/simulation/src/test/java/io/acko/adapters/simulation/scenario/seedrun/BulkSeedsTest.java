package io.acko.adapters.simulation.scenario.seedrun;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs the seeds up to 2,000 that {@link RandomSeedsTest} leaves. {@code -Dseeds=2000} and {@code
 * -Dseeds.from=2001} set another range. Only a violation that blocks a release fails this test. The
 * others are printed and counted.
 */
@Tag("nightly")
@Tag("seeds")
class BulkSeedsTest {
  private static final long FROM = Long.getLong("seeds.from", RandomSeedsTest.LAST_SEED + 1);
  private static final long SEEDS = Long.getLong("seeds", 2_000 - RandomSeedsTest.LAST_SEED);

  /** A shorter run can miss a rare situation by chance. */
  private static final long MIN_SEEDS_FOR_COVERAGE = 1_000;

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

  @Test
  void noSeedBlocksAReleaseAndTheRequiredSituationsOccur() {
    SeedRunSummary summary = RandomSeedsTest.run(FROM, SEEDS);

    assertThat(summary.blocking()).as(() -> RandomSeedsTest.report(summary)).isZero();
    System.out.println("coverage: " + summary.coverage());
    if (SEEDS >= MIN_SEEDS_FOR_COVERAGE) {
      assertThat(summary.coverage().keySet()).containsAll(REQUIRED_COVERAGE);
    }
  }
}
