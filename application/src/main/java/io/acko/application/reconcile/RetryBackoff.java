package io.acko.application.reconcile;

import io.acko.domain.breaker.Backoff;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.spec.ClusterKey;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Delays the next reconcile when the circuit breaker cannot, because the breaker's state is in the
 * status and the status was not written.
 *
 * @param failures the number of consecutive reconciles that could not write the status
 * @param retryAfter the end of a Retry-After or a long backoff; until then, only the pods are
 *     protected
 */
record RetryBackoff(int failures, Optional<RetryAfter> retryAfter) {
  static final RetryBackoff NONE = new RetryBackoff(0, Optional.empty());

  private static final Backoff DELAY = new Backoff(Duration.ofSeconds(1), Duration.ofMinutes(5));

  /** For conflicts on one cached version. The cache triggers a reconcile when it catches up. */
  private static final Backoff STALE = new Backoff(Duration.ofSeconds(1), Duration.ofMinutes(1));

  /** A bug is likely to recur, so its backoff skips this many of the short delays. */
  private static final int SKIPPED_AFTER_BUG = 4;

  /** Why the status was not written. */
  enum Cause {
    /** The resource was edited during the reconcile. */
    CONFLICT,
    /** The cache still has the version that caused the previous conflict. */
    STALE_CACHE,
    WRITE_FAILED,
    BUG
  }

  /** A deadline that was received at {@code since}, while reconciling {@code resource}. */
  record RetryAfter(Instant since, Instant until, ClusterResource resource) {

    /**
     * The deadline ends early if the clock was set back or the user changed the resource. The
     * resource version cannot show the latter, because a throttled write may have been applied.
     */
    boolean appliesTo(ClusterResource current, Instant now) {
      return !now.isBefore(since)
          && now.isBefore(until)
          && current.generation() == resource.generation()
          && current.annotations().equals(resource.annotations())
          && current.deleting() == resource.deleting();
    }
  }

  RetryBackoff afterFailure() {
    return new RetryBackoff(failures + 1, retryAfter);
  }

  RetryBackoff afterStatusWrite() {
    return new RetryBackoff(0, retryAfter);
  }

  /** Remembers the longest Retry-After among the outcomes, if there is one. */
  RetryBackoff withRetryAfter(List<StepOutcome> outcomes, ClusterResource resource, Instant now) {
    Optional<RetryAfter> longest =
        outcomes.stream()
            .flatMap(outcome -> outcome.retryAfter().stream())
            .max(Comparator.naturalOrder())
            .map(delay -> new RetryAfter(now, now.plus(delay), resource));
    return new RetryBackoff(failures, longest.or(() -> retryAfter));
  }

  RetryBackoff waitingUntil(Instant until, ClusterResource resource, Instant now) {
    return new RetryBackoff(failures, Optional.of(new RetryAfter(now, until, resource)));
  }

  RetryBackoff withoutExpiredRetryAfter(ClusterResource resource, Instant now) {
    return new RetryBackoff(failures, retryAfter.filter(wait -> wait.appliesTo(resource, now)));
  }

  /** Returns the time of the next reconcile. Call {@link #afterFailure} first. */
  Instant retryAt(Cause cause, ClusterKey key, Instant now) {
    Duration delay =
        switch (cause) {
          case CONFLICT ->
              failures == 1 ? ReconcileTimeouts.CACHE_LAG : DELAY.jittered(1, key.toString());
          case STALE_CACHE -> STALE.jittered(failures - 1, key.toString());
          case WRITE_FAILED -> DELAY.jittered(failures, key.toString());
          case BUG -> DELAY.jittered(failures + SKIPPED_AFTER_BUG, key.toString());
        };
    Instant earliest = now.plus(delay);
    return retryAfter.map(RetryAfter::until).filter(earliest::isBefore).orElse(earliest);
  }
}
