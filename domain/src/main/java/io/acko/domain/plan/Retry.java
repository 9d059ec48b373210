package io.acko.domain.plan;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;

/**
 * When a write may be attempted again. It is used for an object that a cluster owns, for a
 * cluster's status, and for a backup.
 *
 * <p>The delay grows with each attempt, according to a {@link RetrySchedule}. It is kept only in
 * memory. If the clock is set back to a time before {@code since}, the wait ends.
 *
 * @param attempts the number of consecutive attempts
 * @param since when the last attempt ended
 * @param until the earliest time of the next attempt
 * @param throttledUntil the end of a {@code Retry-After}; {@code since} if there was none
 */
public record Retry(int attempts, Instant since, Instant until, Instant throttledUntil) {
  public static final Retry NONE = new Retry(0, Instant.EPOCH, Instant.EPOCH, Instant.EPOCH);

  /**
   * The shortest timer. Even an immediate retry waits this long for the caches to catch up, unless
   * a watch event comes first.
   */
  private static final Duration MIN_TIMER = Duration.ofMillis(250);

  /**
   * Returns the backoff after one more attempt that did not reach the desired state.
   *
   * @param onFailure the schedule if the attempt failed without a {@code Retry-After}
   * @param seed the seed of the jitter
   */
  public Retry next(StepOutcome outcome, RetrySchedule onFailure, String seed, Instant now) {
    RetrySchedule schedule =
        switch (outcome) {
          case StepOutcome.Failed _ ->
              outcome.retryAfter().isPresent() && onFailure != RetrySchedule.SLOW
                  ? RetrySchedule.THROTTLED
                  : onFailure;
          case StepOutcome.Conflict _,
              StepOutcome.Done _,
              StepOutcome.Unchanged _,
              StepOutcome.Deferred _ ->
              RetrySchedule.CONFLICT;
        };
    Instant requested = now.plus(outcome.retryAfter().orElse(Duration.ZERO));
    return new Retry(
        attempts + 1, now, requested.plus(schedule.delay(attempts + 1, seed)), requested);
  }

  /** Returns whether the next attempt is not due yet. */
  public boolean isWaiting(Instant now) {
    return !now.isBefore(since) && now.isBefore(until);
  }

  /** Returns whether a {@code Retry-After} is in effect. */
  public boolean isThrottled(Instant now) {
    return !now.isBefore(since) && now.isBefore(throttledUntil);
  }

  /** Returns when to reconcile for the next attempt. */
  public Instant dueAt() {
    return Collections.max(List.of(until, since.plus(MIN_TIMER)));
  }

  /** Limits the delay. A {@code Retry-After} is not shortened. */
  public Retry withDelayOfAtMost(Duration limit) {
    Instant latest = throttledUntil.plus(limit);
    return new Retry(attempts, since, Collections.min(List.of(until, latest)), throttledUntil);
  }

  /** Allows the next attempt at once. If that fails too, the delay continues to grow. */
  public Retry withoutDelay() {
    return new Retry(attempts, since, since, since);
  }
}
