package io.acko.domain.plan;

import io.acko.domain.breaker.CircuitBreaker;
import io.acko.domain.breaker.CircuitBreakerEvent;
import io.acko.domain.failure.Finding;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.status.OperatorState;
import java.time.Instant;
import java.util.List;

/**
 * A pass before its steps run.
 *
 * @param observed what it was decided on
 * @param breaker the breaker after its permit
 * @param events what the breaker has to tell so far
 * @param ledger what is to be remembered whatever comes of the plan
 * @param accomplished what is to be remembered once every step has come through
 * @param warnings what rules say of the spec that keeps nothing from going on
 */
public record ReconcileDecision(
    ObservedCluster observed,
    ReconcileMode course,
    ReconcilePlan plan,
    CircuitBreaker breaker,
    List<CircuitBreakerEvent> events,
    OperatorState ledger,
    OperatorState accomplished,
    List<Finding> warnings,
    Instant at) {
  public ReconcileDecision {
    events = List.copyOf(events);
    warnings = List.copyOf(warnings);
  }
}
