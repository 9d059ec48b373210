package io.acko.domain.plan;

import java.util.List;

/**
 * One step of a {@link ReconcilePlan}, with the steps that it depends on and the role that decides
 * how its failure is handled.
 *
 * @param dependencies the earlier steps that must succeed before this one runs
 */
public record PlannedStep(WriteStep step, Role role, List<WriteStep> dependencies) {

  public PlannedStep {
    dependencies = List.copyOf(dependencies);
  }

  /** Decides how a failure of the step is handled. */
  public enum Role {
    /** Applies the spec. The circuit breaker counts a failure, and the step backs off. */
    REQUIRED,
    /** Protects the running cluster, so it is retried even during a backoff. */
    PROTECTIVE,
    /** Writes a monitoring object. A failure affects only the condition Degraded. */
    MONITORING
  }

  /** Returns whether the reconcile can succeed without this step. */
  public boolean isOptional() {
    return role == Role.MONITORING || step.isBestEffort();
  }
}
