package io.acko.domain.breaker;

import java.time.Instant;

/** Whether a pass may try, and the breaker to go on with. */
public sealed interface ReconcilePermit {

  /** The breaker after the question was put. */
  CircuitBreakerTransition transition();

  default CircuitBreaker breaker() {
    return transition().next();
  }

  /** The pass may try. */
  record Proceed(CircuitBreakerTransition transition) implements ReconcilePermit {}

  /** The pass may try once; its result decides whether the breaker closes. */
  record Trial(CircuitBreakerTransition transition) implements ReconcilePermit {}

  /** The pass may not try before {@code until}; nothing is written and no node is called. */
  record Deny(CircuitBreakerTransition transition, Instant until) implements ReconcilePermit {}
}
