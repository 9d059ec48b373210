package io.acko.domain.breaker;

import io.acko.domain.api.PublicApi;
import java.util.List;
import java.util.stream.Stream;

/** The next state of a circuit breaker and the events to report. */
@PublicApi(only = {"next", "events"})
public record CircuitBreakerTransition(CircuitBreaker next, List<CircuitBreakerEvent> events) {
  public CircuitBreakerTransition {
    events = List.copyOf(events);
  }

  public static CircuitBreakerTransition to(CircuitBreaker next, CircuitBreakerEvent... events) {
    return new CircuitBreakerTransition(next, List.of(events));
  }

  /** Returns the breaker after a later transition, with the events of both transitions. */
  CircuitBreakerTransition followedBy(CircuitBreakerTransition later) {
    return new CircuitBreakerTransition(
        later.next, Stream.concat(events.stream(), later.events.stream()).toList());
  }
}
