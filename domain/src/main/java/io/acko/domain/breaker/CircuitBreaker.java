package io.acko.domain.breaker;

import io.acko.domain.failure.Failure;
import java.time.Instant;
import java.util.Optional;

/**
 * Decides from earlier failures whether a reconcile may apply the spec.
 *
 * @param state closed, open or half-open
 * @param input the input that failed; {@link ReconcileInputHash#NONE} without failures
 * @param openCount how often the breaker has opened; used to deduplicate its events
 */
public record CircuitBreaker(CircuitBreakerState state, ReconcileInputHash input, int openCount) {

  /** The breaker of a cluster that has never been reconciled. */
  public static final CircuitBreaker NEW =
      new CircuitBreaker(BreakerClosedState.CLEAN, ReconcileInputHash.NONE, 0);

  /**
   * Decides whether a reconcile may run. A force annotation or a changed input resets the breaker.
   */
  public CircuitBreakerDecision permit(
      ReconcileInputHash current,
      Optional<ForceRetryAnnotation> force,
      Instant at,
      CircuitBreakerConfig config) {
    if (force.isPresent()) {
      return reset(current, BreakerCloseCause.FORCED);
    }
    if (!current.equals(input)) {
      return reset(current, BreakerCloseCause.INPUT_CHANGED);
    }
    return state.permit(this, at, config);
  }

  /** Records a successful reconcile. */
  public CircuitBreakerTransition succeeded() {
    return state.succeeded(this);
  }

  /** Records a failed reconcile. */
  public CircuitBreakerTransition failed(Failure failure, Instant at, CircuitBreakerConfig config) {
    return state.failed(this, failure, at, config);
  }

  /** Returns whether the breaker is closed and has no recorded failures. */
  public boolean isClean() {
    return state.equals(BreakerClosedState.CLEAN);
  }

  /** Increments without overflow, because a user can write any count into the status. */
  static int next(int count) {
    return count == Integer.MAX_VALUE ? count : count + 1;
  }

  CircuitBreaker withState(CircuitBreakerState next) {
    return new CircuitBreaker(next, input, openCount);
  }

  private CircuitBreakerDecision reset(ReconcileInputHash current, BreakerCloseCause cause) {
    CircuitBreaker fresh = new CircuitBreaker(BreakerClosedState.CLEAN, current, openCount);
    return switch (state) {
      case BreakerClosedState _ ->
          new CircuitBreakerDecision.Proceed(CircuitBreakerTransition.to(fresh));
      case BreakerOpenState _, BreakerHalfOpenState _ ->
          new CircuitBreakerDecision.Proceed(
              CircuitBreakerTransition.to(fresh, new CircuitBreakerEvent.Reset(cause, openCount)));
    };
  }
}
