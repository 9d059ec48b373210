package io.acko.application.port.kubernetes;

import io.acko.domain.api.Provisional;
import io.acko.domain.failure.Failure;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.PodAdmission;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.spec.ClusterKey;
import java.util.Optional;

/** Executes plan steps against the API server. */
@Provisional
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

  /**
   * Asks whether the API server would admit a pod, with a server-side dry run of its creation. The
   * check also works if a pod with the same name already exists. Never throws.
   *
   * @param cluster the cluster in whose Kubernetes namespace the pod would be created
   * @param pod the complete Pod object
   */
  PodAdmission dryRunPod(ClusterKey cluster, JsonObject pod);
}
