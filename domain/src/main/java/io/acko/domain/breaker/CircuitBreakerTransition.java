package io.acko.domain.breaker;

import io.acko.domain.api.PublicApi;
import java.util.List;

/** The next state of a circuit breaker and the events to report. */
@PublicApi(only = {"next", "events"})
public record CircuitBreakerTransition(CircuitBreaker next, List<CircuitBreakerEvent> events) {
  public CircuitBreakerTransition {
    events = List.copyOf(events);
  }

  public static CircuitBreakerTransition to(CircuitBreaker next, CircuitBreakerEvent... events) {
    return new CircuitBreakerTransition(next, List.of(events));
  }
}
