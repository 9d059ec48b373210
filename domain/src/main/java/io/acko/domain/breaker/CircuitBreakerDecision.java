package io.acko.domain.breaker;

import io.acko.domain.api.PublicApi;
import java.time.Instant;

/** The circuit breaker's decision on whether a reconcile may apply the spec. */
@PublicApi
public sealed interface CircuitBreakerDecision {

  /** Returns the transition that the decision caused. */
  CircuitBreakerTransition transition();

  /** Returns the breaker to use from now on. */
  default CircuitBreaker breaker() {
    return transition().next();
  }

  /** The reconcile may run. */
  record Proceed(CircuitBreakerTransition transition) implements CircuitBreakerDecision {}

  /** The reconcile may run once, and its result decides whether the breaker closes. */
  record Trial(CircuitBreakerTransition transition) implements CircuitBreakerDecision {}

  /** The spec must not be applied before {@code until}. */
  record Deny(CircuitBreakerTransition transition, Instant until)
      implements CircuitBreakerDecision {}
}
