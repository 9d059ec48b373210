package io.acko.domain.plan;

import io.acko.domain.breaker.Backoff;
import java.time.Duration;

/**
 * The delays between retries, for each situation that the circuit breaker does not handle. The
 * breaker has its own backoff, for failed writes that apply the spec.
 *
 * <p>A schedule may allow some immediate retries. After those, the delay doubles from its first
 * value up to its cap.
 */
public enum RetrySchedule {
  /** A write conflicted or had no effect, as with a stale cache. */
  CONFLICT(2, Duration.ofSeconds(1), Duration.ofMinutes(1)),
  /**
   * The API server has repeatedly answered with {@code Retry-After}. This delay is added to the
   * requested wait, so that other writes can run in between.
   */
  THROTTLED(1, Duration.ofSeconds(1), Duration.ofSeconds(16)),
  /**
   * An urgent write has failed. Its retry must not wait for the breaker, because the write protects
   * the running cluster or belongs to a deletion or a backup.
   */
  URGENT(0, Duration.ofSeconds(1), Duration.ofMinutes(1)),
  /**
   * The status could not be written. The breaker cannot record this failure, because its own state
   * is stored in the status. This delay never exceeds the breaker's maximum backoff.
   */
  STATUS(0, Duration.ofSeconds(1), Duration.ofMinutes(5)),
  /** A monitoring object could not be written, or the operator threw an exception. */
  SLOW(0, Duration.ofSeconds(30), Duration.ofMinutes(5));

  private final int immediateRetries;
  private final Duration first;
  private final Duration cap;

  RetrySchedule(int immediateRetries, Duration first, Duration cap) {
    this.immediateRetries = immediateRetries;
    this.first = first;
    this.cap = cap;
  }

  /** Returns the delay after this many consecutive attempts; the seed determines its jitter. */
  Duration delay(int attempts, String seed) {
    return attempts <= immediateRetries
        ? Duration.ZERO
        : new Backoff(first, cap).jittered(attempts - immediateRetries, seed);
  }
}
