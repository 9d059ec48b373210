package io.acko.domain.breaker;

import io.acko.domain.api.PublicApi;
import java.time.Duration;

/**
 * The settings of a circuit breaker.
 *
 * @param threshold the number of consecutive transient failures that opens it; at least 1
 * @param backoff the delay between retries while it is closed
 * @param openDuration the delay before the first trial
 * @param maxOpenDuration the longest delay between trials; each failed trial doubles the delay
 */
@PublicApi
public record CircuitBreakerConfig(
    int threshold, Backoff backoff, Duration openDuration, Duration maxOpenDuration) {

  /** Opens after 10 failures, backs off from 1 s to 5 min, and runs trials 30 min to 4 h apart. */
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

  /** Returns the delay before the next trial, given the number of failed trials since opening. */
  public Duration trialDelay(int failedTrials) {
    return new Backoff(openDuration, maxOpenDuration).nominal(CircuitBreaker.next(failedTrials));
  }

  /** Returns these settings for a breaker that backs off without opening. */
  public CircuitBreakerConfig withoutThreshold() {
    return new CircuitBreakerConfig(Integer.MAX_VALUE, backoff, openDuration, maxOpenDuration);
  }
}
