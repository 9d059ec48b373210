package io.acko.domain.breaker;

import io.acko.domain.api.PublicApi;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureKind;
import io.acko.domain.failure.FailureReason;
import java.time.Instant;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The state in which reconciles run, with a backoff after each transient failure.
 *
 * @param failures the number of consecutive transient failures
 * @param nextAttempt when the backoff ends; empty without failures
 * @param reportedReasons the failure reasons already reported since the last success
 * @param message the message of the last failure; empty without failures
 */
@PublicApi(only = {"failures", "nextAttempt"})
public record BreakerClosedState(
    int failures,
    Optional<Instant> nextAttempt,
    SortedSet<FailureReason> reportedReasons,
    String message)
    implements CircuitBreakerState {

  /** The state without failures. */
  public static final BreakerClosedState CLEAN =
      new BreakerClosedState(0, Optional.empty(), Collections.emptySortedSet(), "");

  public BreakerClosedState {
    reportedReasons = Collections.unmodifiableSortedSet(new TreeSet<>(reportedReasons));
  }

  /** Restores the state from a status. */
  public static BreakerClosedState after(
      int failures, Optional<Instant> nextAttempt, Set<FailureReason> reasons, String message) {
    return new BreakerClosedState(failures, nextAttempt, new TreeSet<>(reasons), message);
  }

  @Override
  public CircuitBreakerDecision permit(
      CircuitBreaker breaker, Instant at, CircuitBreakerConfig config) {
    // A next attempt beyond the longest backoff comes from a wrong clock, or from a setting that
    // has since been shortened. The breaker does not wait until then.
    Instant latest = at.plus(config.backoff().cap());
    if (nextAttempt.filter(latest::isBefore).isPresent()) {
      return new CircuitBreakerDecision.Proceed(
          CircuitBreakerTransition.to(breaker.withState(withoutBackoff())));
    }
    CircuitBreakerTransition unchanged = CircuitBreakerTransition.to(breaker);
    return nextAttempt
        .filter(at::isBefore)
        .<CircuitBreakerDecision>map(next -> new CircuitBreakerDecision.Deny(unchanged, next))
        .orElseGet(() -> new CircuitBreakerDecision.Proceed(unchanged));
  }

  /**
   * Clears the backoff, so that the operator neither schedules a reconcile for its end nor reports
   * it.
   */
  private BreakerClosedState withoutBackoff() {
    return new BreakerClosedState(failures, Optional.empty(), reportedReasons, message);
  }

  @Override
  public CircuitBreakerTransition succeeded(CircuitBreaker breaker) {
    CircuitBreaker clean = new CircuitBreaker(CLEAN, ReconcileInputHash.NONE, breaker.openCount());
    return failures == 0
        ? CircuitBreakerTransition.to(clean)
        : CircuitBreakerTransition.to(clean, new CircuitBreakerEvent.Recovered(failures));
  }

  @Override
  public CircuitBreakerTransition failed(
      CircuitBreaker breaker, Failure failure, Instant at, CircuitBreakerConfig config) {
    int count = CircuitBreaker.next(failures);
    // A permanent failure opens the breaker at once. The failure count in the status then jumps to
    // the threshold, even if there was only one attempt.
    if (failure.kind() == FailureKind.PERMANENT) {
      return BreakerOpenState.opened(
          breaker, failure, at, config, Math.max(count, config.threshold()));
    }
    if (count >= config.threshold()) {
      return BreakerOpenState.opened(breaker, failure, at, config, count);
    }
    return backOff(breaker, failure, at, config, count);
  }

  private CircuitBreakerTransition backOff(
      CircuitBreaker breaker, Failure failure, Instant at, CircuitBreakerConfig config, int count) {
    Instant next = at.plus(config.backoff().jittered(count, breaker.input().text()));
    TreeSet<FailureReason> reported = new TreeSet<>(reportedReasons);
    boolean isNewReason = reported.add(failure.reason());
    CircuitBreaker after =
        breaker.withState(
            new BreakerClosedState(count, Optional.of(next), reported, failure.message()));
    return isNewReason
        ? CircuitBreakerTransition.to(after, new CircuitBreakerEvent.Failed(failure, count, next))
        : CircuitBreakerTransition.to(after);
  }
}
