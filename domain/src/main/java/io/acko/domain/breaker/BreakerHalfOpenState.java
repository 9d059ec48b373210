package io.acko.domain.breaker;

import io.acko.domain.api.PublicApi;
import io.acko.domain.failure.Failure;
import java.time.Instant;

/**
 * The state in which a breaker that was open allows a trial reconcile, to find out whether the
 * cause of the failure is gone. Success closes the breaker, and a failure opens it again.
 *
 * @param opened the open state that the trial ends or extends
 */
@PublicApi(only = "opened")
public record BreakerHalfOpenState(BreakerOpenState opened) implements CircuitBreakerState {

  @Override
  public int failures() {
    return opened.failures();
  }

  /**
   * Allows the trial again. A reconcile that ends in a write conflict is neither a success nor a
   * failure, so the breaker can still be half-open at the next reconcile.
   */
  @Override
  public CircuitBreakerDecision permit(
      CircuitBreaker breaker, Instant at, CircuitBreakerConfig config) {
    return new CircuitBreakerDecision.Trial(CircuitBreakerTransition.to(breaker));
  }

  @Override
  public CircuitBreakerTransition succeeded(CircuitBreaker breaker) {
    return CircuitBreakerTransition.to(
        new CircuitBreaker(BreakerClosedState.CLEAN, ReconcileInputHash.NONE, breaker.openCount()),
        new CircuitBreakerEvent.Reset(BreakerCloseCause.TRIAL_SUCCEEDED, breaker.openCount()));
  }

  @Override
  public CircuitBreakerTransition failed(
      CircuitBreaker breaker, Failure failure, Instant at, CircuitBreakerConfig config) {
    return opened.trialFailed(breaker, failure, at, config);
  }
}
