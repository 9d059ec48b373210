package io.acko.domain.breaker;

import io.acko.domain.api.PublicApi;
import java.time.Duration;

/**
 * The settings of a circuit breaker.
 *
 * @param threshold the number of consecutive transient failures that opens the breaker; at least 1
 * @param backoff the delay between retries while the breaker is closed. The cap of this backoff is
 *     also the interval of the trials after transient failures
 * @param openDuration the delay before the first trial after a permanent failure
 * @param maxOpenDuration the longest delay between those trials; each failed trial doubles the
 *     delay
 */
@PublicApi
public record CircuitBreakerConfig(
    int threshold, Backoff backoff, Duration openDuration, Duration maxOpenDuration) {

  /**
   * The default settings.
   *
   * <ul>
   *   <li>After transient failures, the backoff starts at 1 s and doubles. The tenth failure opens
   *       the breaker, and trials are then 5 min apart.
   *   <li>After a permanent failure, the delay between trials grows from 30 min to 4 h.
   * </ul>
   */
  public static final CircuitBreakerConfig DEFAULT =
      new CircuitBreakerConfig(
          10,
          new Backoff(Duration.ofSeconds(1), Duration.ofMinutes(5)),
          Duration.ofMinutes(30),
          Duration.ofHours(4));

  public CircuitBreakerConfig {
    if (threshold < 1 || openDuration.isNegative() || openDuration.isZero()) {
      throw new IllegalArgumentException(
          "threshold must be at least 1 and openDuration must be positive");
    }
    maxOpenDuration = maxOpenDuration.compareTo(openDuration) < 0 ? openDuration : maxOpenDuration;
  }

  /**
   * Returns the delay before the next trial. The cause of transient failures can end at any time,
   * so after such failures the delay does not grow.
   *
   * @param seed the seed of the jitter
   */
  Duration trialDelay(BreakerOpenCause cause, int failedTrials, String seed) {
    return switch (cause) {
      case CONSECUTIVE_FAILURES -> backoff.jitteredCap(failedTrials, seed);
      case PERMANENT_ERROR ->
          new Backoff(openDuration, maxOpenDuration).nominal(CircuitBreaker.next(failedTrials));
    };
  }

  /** Returns the upper limit of {@link #trialDelay}. */
  Duration maxTrialDelay(BreakerOpenCause cause) {
    return switch (cause) {
      case CONSECUTIVE_FAILURES -> backoff.cap();
      case PERMANENT_ERROR -> maxOpenDuration;
    };
  }

  /** Returns these settings for a breaker that backs off without opening. */
  public CircuitBreakerConfig withoutThreshold() {
    return new CircuitBreakerConfig(Integer.MAX_VALUE, backoff, openDuration, maxOpenDuration);
  }
}
