package io.acko.domain.breaker;

import java.time.Duration;

/**
 * The numbers of a breaker.
 *
 * @param threshold transient failures in a row that open it, 1 and more
 * @param backoff waits between transient failures while closed
 * @param openDuration wait until the first trial once open
 * @param maxOpenDuration longest wait between trials; each failed trial doubles the wait up to this
 */
public record CircuitBreakerConfig(
    int threshold, Backoff backoff, Duration openDuration, Duration maxOpenDuration) {

  /** Ten failures; 1 s doubling to 5 min; a trial after 30 min, later at most 4 h apart. */
  public static final CircuitBreakerConfig DEFAULT =
      new CircuitBreakerConfig(
          10,
          new Backoff(Duration.ofSeconds(1), Duration.ofMinutes(5)),
          Duration.ofMinutes(30),
          Duration.ofHours(4));

  public CircuitBreakerConfig {
    if (threshold < 1 || openDuration.isNegative() || openDuration.isZero()) {
      throw new IllegalArgumentException(
          "need a threshold of 1 or more and a positive openDuration");
    }
    maxOpenDuration = maxOpenDuration.compareTo(openDuration) < 0 ? openDuration : maxOpenDuration;
  }

  /** The wait before the next trial when {@code failedTrials} trials have failed since opening. */
  public Duration trialWait(int failedTrials) {
    return new Backoff(openDuration, maxOpenDuration).nominal(CircuitBreaker.next(failedTrials));
  }
}
