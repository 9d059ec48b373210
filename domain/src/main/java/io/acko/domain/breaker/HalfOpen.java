package io.acko.domain.breaker;

import io.acko.domain.failure.Failure;
import java.time.Instant;

/**
 * The state in which a trial reconcile is running.
 *
 * @param opened the open state that the trial ends or extends
 */
public record HalfOpen(Open opened) implements CircuitBreakerState {

  @Override
  public int failures() {
    return opened.failures();
  }

  /** Continues the trial, because a reconcile that ended in a conflict has not decided it. */
  @Override
  public ReconcilePermit permit(CircuitBreaker breaker, Instant at, CircuitBreakerConfig config) {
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
      CircuitBreaker breaker, Failure failure, Instant at, CircuitBreakerConfig config) {
    return opened.trialFailed(breaker, failure, at, config);
  }
}
