package io.acko.domain.breaker;

import io.acko.domain.api.PublicApi;
import io.acko.domain.failure.Failure;
import java.time.Instant;

/** The state of a circuit breaker. Each implementation defines its own transitions. */
@PublicApi(only = "failures")
public sealed interface CircuitBreakerState
    permits BreakerClosedState, BreakerOpenState, BreakerHalfOpenState {

  /** Returns the consecutive failures, as shown in {@code status.failedReconcileCount}. */
  int failures();

  /** Decides whether a reconcile may run if the input is unchanged and no retry is forced. */
  CircuitBreakerDecision permit(CircuitBreaker breaker, Instant at, CircuitBreakerConfig config);

  /** Returns the transition after a successful reconcile. */
  CircuitBreakerTransition succeeded(CircuitBreaker breaker);

  /** Returns the transition after a failed reconcile. */
  CircuitBreakerTransition failed(
      CircuitBreaker breaker, Failure failure, Instant at, CircuitBreakerConfig config);
}
