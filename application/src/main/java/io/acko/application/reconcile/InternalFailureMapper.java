package io.acko.application.reconcile;

import io.acko.application.port.runtime.ReconcileListener;
import io.acko.domain.failure.Failure;
import io.acko.domain.plan.StepOutcome;

/**
 * Turns an unexpected exception in the operator into a failure. The failure counts as transient,
 * because its cause is unknown.
 */
public final class InternalFailureMapper {
  private InternalFailureMapper() {}

  /** Returns the outcome of a reconcile that ended with the described exception. */
  public static StepOutcome.Failed of(String exception) {
    return new StepOutcome.Failed(
        new Failure.Unexpected(ReconcileListener.ReconcileReport.INTERNAL_ERROR + exception));
  }
}
