package io.acko.domain.breaker;

import io.acko.domain.failure.Failure;
import java.time.Instant;

/** The three states of a breaker; each answers for itself, one file each. */
public sealed interface CircuitBreakerState permits Closed, Open, HalfOpen {

  /** Failures in a row as {@code status.failedReconcileCount} shows them. */
  int failures();

  /** Whether a pass with unchanged input and without a force may try. */
  ReconcilePermit permit(CircuitBreaker breaker, Instant at, CircuitBreakerConfig policy);

  /** What a successful pass makes of this state. */
  CircuitBreakerTransition succeeded(CircuitBreaker breaker);

  /** What a failed pass makes of this state. */
  CircuitBreakerTransition failed(
      CircuitBreaker breaker, Failure failure, Instant at, CircuitBreakerConfig policy);
}
