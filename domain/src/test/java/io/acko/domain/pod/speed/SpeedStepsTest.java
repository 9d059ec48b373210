package io.acko.domain.pod.speed;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.function.LongFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SpeedStepsTest {
  private static final Speed WITHOUT_SLEEP = new Speed(1, false);
  private static final Speed TWO_THREADS = new Speed(2, false);

  private Duration now = Duration.ZERO;
  private SpeedSteps steps = SpeedSteps.begin(now);
  private long received;
  private long recordsPerRound = 500;
  private long timeouts;
  private boolean hasQueue;
  private boolean stopsWrites;
  private boolean sparesLatency = true;
  private double safeRate = Double.POSITIVE_INFINITY;
  private Duration latency = Duration.ofMillis(1);

  private Speed after(double seconds) {
    for (int round = 0; round < seconds * 2; round++) {
      now = now.plus(SpeedSteps.PERIOD);
      received += recordsPerRound;
      NamespaceLoad load =
          new NamespaceLoad(hasQueue, stopsWrites, timeouts, received, safeRate, 1, 9);
      steps = steps.after(new ClusterLoad(now, List.of(load), latency), sparesLatency);
    }
    return steps.speed();
  }

  @Test
  void takesTwoQuickStepsAndThenWaitsForTheLatencyOfEach() {
    assertThat(after(0.5)).isEqualTo(Speed.DEFAULT);
    assertThat(after(0.5)).isEqualTo(WITHOUT_SLEEP);
    assertThat(after(1)).isEqualTo(TWO_THREADS);
    assertThat(after(14.5)).isEqualTo(TWO_THREADS);
    assertThat(Stream.of(0.5, 15.0, 15.0, 15.0, 600.0).map(this::after).map(Speed::threads))
        .containsExactly(3, 4, 6, 8, 8);
  }

  @Test
  void fastIgnoresTheLatencyButNotTheDisk() {
    sparesLatency = false;
    latency = Duration.ofSeconds(1);
    assertThat(after(6)).isEqualTo(new Speed(8, false));
    assertThat(after(60)).isEqualTo(new Speed(8, false));

    hasQueue = true;
    assertThat(after(0.5)).isEqualTo(Speed.DEFAULT);
  }

  @Test
  void diskThatHasFallenBehindGetsOnlySmallStepsAndEverLongerPauses() {
    after(2);
    for (int pause : List.of(15, 30, 60, 120, 240, 240)) {
      hasQueue = true;
      assertThat(after(0.5)).isEqualTo(Speed.DEFAULT);
      assertThat(steps.harm()).contains("a write queue has grown");
      hasQueue = false;
      assertThat(after(pause - 0.5)).isEqualTo(Speed.DEFAULT);
      assertThat(after(0.5)).isEqualTo(new Speed(2, true));
      assertThat(after(14)).isEqualTo(new Speed(2, true));
    }
  }

  @Test
  void timeoutStopWritesAndSilenceEachBringTheDefaultSpeedBack() {
    after(2);
    timeouts++;
    assertThat(after(0.5)).isEqualTo(Speed.DEFAULT);
    assertThat(after(15)).isEqualTo(WITHOUT_SLEEP);

    stopsWrites = true;
    assertThat(after(0.5)).isEqualTo(Speed.DEFAULT);
    stopsWrites = false;
    assertThat(after(30)).isEqualTo(WITHOUT_SLEEP);

    assertThat(steps.afterSilence(now).speed()).isEqualTo(Speed.DEFAULT);
  }

  @Test
  void timeoutsOfTheFailureBeforeAMigrationOnlyDelayTheQuickSteps() {
    timeouts = 1_000;
    after(0.5);
    timeouts++;

    assertThat(after(2)).isEqualTo(Speed.DEFAULT);
    assertThat(after(1.5)).isEqualTo(TWO_THREADS);
  }

  @Test
  void slowerRequestsCostOneStepAtATime() {
    after(2);
    latency = Duration.ofMillis(8);

    assertThat(after(15)).isEqualTo(WITHOUT_SLEEP);
    assertThat(steps.harm()).contains("requests have become slower");
    latency = Duration.ofMillis(4);
    assertThat(after(15)).isEqualTo(TWO_THREADS);
    assertThat(after(15).threads()).isEqualTo(3);
  }

  @Test
  void latencyThatOneThreadHasTooIsNoHarm() {
    latency = Duration.ofMillis(32);
    assertThat(after(17)).isEqualTo(WITHOUT_SLEEP);
    assertThat(after(120).threads()).isEqualTo(8);

    latency = Duration.ofMillis(64);
    assertThat(after(0.5).threads()).isEqualTo(5);
  }

  /** The records arrive at 1,000 a second. */
  @ParameterizedTest
  @CsvSource({"8000, 1, false", "7999, 2, true", "2000, 2, true", "1999, 1, true"})
  void takesOnlyAStepForWhichTheQueueHasRoom(double rate, int threads, boolean sleeps) {
    safeRate = rate;

    assertThat(after(1)).isEqualTo(new Speed(threads, sleeps));
  }

  @Test
  void inflowAboveTheSafeRateCostsAStepBeforeAnyQueueGrows() {
    safeRate = 8_000;
    after(2);
    recordsPerRound = 4_000;
    assertThat(after(0.5)).isEqualTo(TWO_THREADS);

    recordsPerRound++;
    assertThat(after(0.5)).isEqualTo(WITHOUT_SLEEP);
  }

  @Test
  void migrationWithoutProgressIsNotSpedUpAndCountsAsStalled() {
    after(0.5);
    recordsPerRound = 0;

    assertThat(after(119)).isEqualTo(Speed.DEFAULT);
    assertThat(steps.isStalled(now)).isFalse();
    after(0.5);
    assertThat(steps.isStalled(now)).isTrue();

    recordsPerRound = 1;
    after(0.5);
    assertThat(steps.isStalled(now)).isFalse();
  }

  @ParameterizedTest
  @CsvSource({
    "1, true, 1, true, 1",
    "1, true, 4, false, 600",
    "2, true, 4, false, 300",
    "1, true, 4, true, 8000",
    "1, false, 2, false, 1",
    "2, false, 2, false, 0"
  })
  void sleepMakesUpForThreadsThatHaveNotEndedYet(
      int threads, boolean sleeps, int sending, boolean isUrgent, long sleep) {
    assertThat(new Speed(threads, sleeps).sleep(sending, isUrgent, 5)).isEqualTo(sleep);
  }

  @Test
  void manySendersSleepLongerWhileAQueueGrows() {
    assertThat(Speed.DEFAULT.sleep(1, /* isUrgent= */ true, 6)).isEqualTo(150);
    assertThat(Speed.DEFAULT.sleep(1, /* isUrgent= */ false, 6)).isOne();
  }

  @ParameterizedTest
  @CsvSource({"9, 2.0", "0, 0.0"})
  void namespaceOnDiskLimitsTheSpeedUntilItHasMigrated(long toSend, double inflow) {
    LongFunction<ClusterLoad> at =
        second ->
            new ClusterLoad(
                Duration.ofSeconds(second),
                List.of(
                    new NamespaceLoad(
                        false, false, 0, 1_000 * second, Double.POSITIVE_INFINITY, 1, 9),
                    new NamespaceLoad(false, false, 0, 0, 500, 0, toSend)),
                Duration.ZERO);

    assertThat(at.apply(2).inflowSince(at.apply(1))).isEqualTo(inflow);
  }
}
