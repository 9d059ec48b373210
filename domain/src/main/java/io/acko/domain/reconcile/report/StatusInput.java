package io.acko.domain.reconcile.report;

import io.acko.domain.breaker.CircuitBreaker;
import io.acko.domain.failure.Finding;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.plan.ReconcileMode;
import io.acko.domain.status.OperatorState;
import java.time.Instant;
import java.util.List;

/**
 * The input from which a status is computed.
 *
 * @param observed the state observed before the steps ran
 * @param wrote whether the reconcile changed objects, which makes the observation outdated
 * @param breaker the circuit breaker after the reconcile
 * @param ledger the operator state to persist
 * @param warnings the validation warnings for the spec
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
