package io.acko.application.port.kubernetes;

import io.acko.domain.failure.Failure;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.plan.WriteStep;
import java.util.Optional;

/** Executes plan steps against the API server. */
public interface ResourceWriter {

  /**
   * Executes a step once, without retries. Never throws.
   *
   * @param owner the cluster that the step belongs to
   * @return {@link StepOutcome.Conflict} if a precondition fails, {@link StepOutcome.Deferred} if a
   *     PDB blocks an eviction, and {@link StepOutcome.Failed} for any other error
   */
  StepOutcome write(ClusterResource owner, WriteStep.ApiWrite step);

  /**
   * Checks an apply with a server-side dry run.
   *
   * @return the rejection, or empty if the apply would be accepted or the result is unknown
   */
  Optional<Failure> dryRun(ClusterResource owner, WriteStep.Apply step);
}
