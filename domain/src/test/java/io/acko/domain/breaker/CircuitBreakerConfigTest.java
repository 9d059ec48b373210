package io.acko.domain.breaker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CircuitBreakerConfigTest {
  private static final CircuitBreakerConfig DEFAULT = CircuitBreakerConfig.DEFAULT;

  @ParameterizedTest
  @CsvSource({"0, PT30M", "1, PT1H", "2, PT2H", "3, PT4H", "4, PT4H", "2147483647, PT4H"})
  void trialsAfterAPermanentFailureBecomeRarer(int failedTrials, Duration delay) {
    assertThat(DEFAULT.trialDelay(BreakerOpenCause.PERMANENT_ERROR, failedTrials, "seed"))
        .isEqualTo(delay);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2, 50})
  void trialsAfterTransientFailuresComeAtEveryMaximumBackoff(int failedTrials) {
    assertThat(DEFAULT.trialDelay(BreakerOpenCause.CONSECUTIVE_FAILURES, failedTrials, "seed"))
        .isBetween(Duration.ofSeconds(270), Duration.ofMinutes(5));
  }

  @ParameterizedTest
  @CsvSource({"PT10M, PT30M", "PT30M, PT30M", "PT1H, PT1H"})
  void theLongestTrialDelayIsAtLeastTheFirst(Duration configured, Duration effective) {
    CircuitBreakerConfig config =
        new CircuitBreakerConfig(1, DEFAULT.backoff(), Duration.ofMinutes(30), configured);

    assertThat(config.maxOpenDuration()).isEqualTo(effective);
  }

  @ParameterizedTest
  @CsvSource({"0, PT30M", "10, PT0S", "10, PT-1S"})
  void rejectsSettingsThatAreNotPositive(int threshold, Duration openDuration) {
    assertThatIllegalArgumentException()
        .isThrownBy(
            () ->
                new CircuitBreakerConfig(
                    threshold, DEFAULT.backoff(), openDuration, Duration.ofHours(4)));
  }
}
