package io.acko.domain.reconcile.report;

import io.acko.domain.breaker.CircuitBreaker;
import io.acko.domain.failure.Finding;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.plan.ReconcileMode;
import io.acko.domain.status.OperatorState;
import java.time.Instant;
import java.util.List;

/**
 * What a status is made from.
 *
 * @param observed what was seen before the steps ran
 * @param wrote whether the pass changed objects, so that what was seen is already history
 * @param breaker the breaker after the pass
 * @param ledger what is to be remembered after the pass
 * @param warnings what rules say of the spec that keeps nothing from going on
 */
public record StatusInput(
    ObservedCluster observed,
    ReconcileMode course,
    boolean wrote,
    CircuitBreaker breaker,
    OperatorState ledger,
    List<Finding> warnings,
    Instant now) {
  public StatusInput {
    warnings = List.copyOf(warnings);
  }
}
