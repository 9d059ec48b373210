package io.acko.domain.breaker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Duration;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BackoffTest {
  private static final Backoff BACKOFF = CircuitBreakerConfig.DEFAULT.backoff();

  @Test
  void doublesFromOneSecondToFiveMinutes() {
    long[] seconds = {1, 2, 4, 8, 16, 32, 64, 128, 256, 300, 300};
    for (int n = 1; n <= seconds.length; n++) {
      assertThat(BACKOFF.nominal(n)).hasSeconds((int) seconds[n - 1]);
    }
    assertThat(BACKOFF.nominal(Integer.MAX_VALUE)).hasSeconds(300);
  }

  @Test
  void jitterStaysWithinTenPercentAndBelowTheCap() {
    Map<Integer, Long> histogram = new java.util.TreeMap<>();
    for (int seed = 0; seed < 2000; seed++) {
      for (int n = 1; n <= 12; n++) {
        Duration nominal = BACKOFF.nominal(n);
        Duration jittered = BACKOFF.jittered(n, "seed" + seed);
        assertThat(jittered.toMillis())
            .isBetween((long) (nominal.toMillis() * 0.89), (long) (nominal.toMillis() * 1.11));
        assertThat(jittered).isLessThanOrEqualTo(BACKOFF.cap());
      }
      histogram.merge((int) (BACKOFF.jittered(5, "seed" + seed).toMillis() / 100), 1L, Long::sum);
    }
    assertThat(histogram).describedAs("distinct delays across clusters").hasSizeGreaterThan(20);
  }

  @Test
  void jitterIsDeterministic() {
    assertThat(BACKOFF.jittered(3, "input")).isEqualTo(BACKOFF.jittered(3, "input"));
  }

  @Test
  void jitterUsesItsWholeRangeInBothDirections() {
    LongSummaryStatistics millis =
        IntStream.range(0, 200)
            .mapToLong(seed -> BACKOFF.jittered(1, "seed" + seed).toMillis())
            .summaryStatistics();

    assertThat(millis.getMin()).isBetween(900L, 920L);
    assertThat(millis.getMax()).isBetween(1080L, 1100L);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a count below 1 is treated as 1 | PT1S    | PT5M   | 0  | PT1S
          the cap equals the first delay  | PT1S    | PT1S   | 3  | PT1S
          doubling would overflow         | P36500D | P40000D | 41 | P40000D
          """)
  void handlesExtremeValues(
      String name, Duration initial, Duration cap, int failures, Duration expected) {
    assertThat(new Backoff(initial, cap).nominal(failures)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"PT0S, PT5M", "PT-1S, PT5M", "PT2S, PT1S"})
  void rejectsAFirstDelayThatIsNotPositiveOrExceedsTheCap(Duration initial, Duration cap) {
    assertThatIllegalArgumentException().isThrownBy(() -> new Backoff(initial, cap));
  }
}
