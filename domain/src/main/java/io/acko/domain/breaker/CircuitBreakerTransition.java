package io.acko.domain.breaker;

import java.util.List;

/** The breaker after an input, and what is to be told about it. */
public record CircuitBreakerTransition(CircuitBreaker next, List<CircuitBreakerEvent> events) {
  public CircuitBreakerTransition {
    events = List.copyOf(events);
  }

  static CircuitBreakerTransition to(CircuitBreaker next, CircuitBreakerEvent... events) {
    return new CircuitBreakerTransition(next, List.of(events));
  }
}
