package io.acko.domain.breaker;

import io.acko.domain.failure.Failure;
import java.time.Instant;

/**
 * The one trial of an open breaker is under way.
 *
 * @param opened the open state that the trial may end or prolong
 */
public record HalfOpen(Open opened) implements CircuitBreakerState {

  @Override
  public int failures() {
    return opened.failures();
  }

  /** Still the same trial: a pass that was superseded or held has not decided it. */
  @Override
  public ReconcilePermit permit(CircuitBreaker breaker, Instant at, CircuitBreakerConfig policy) {
    return new ReconcilePermit.Trial(CircuitBreakerTransition.to(breaker));
  }

  @Override
  public CircuitBreakerTransition succeeded(CircuitBreaker breaker) {
    return CircuitBreakerTransition.to(
        new CircuitBreaker(Closed.CLEAN, InputFingerprint.NONE, breaker.openings()),
        new CircuitBreakerEvent.Reset(CloseCause.TRIAL_SUCCEEDED, breaker.openings()));
  }

  @Override
  public CircuitBreakerTransition failed(
      CircuitBreaker breaker, Failure failure, Instant at, CircuitBreakerConfig policy) {
    return opened.trialFailed(breaker, failure, at, policy);
  }
}
