package io.acko.application.reconcile;

import io.acko.application.port.kubernetes.ResourceWriter;
import io.acko.domain.failure.Failure;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.PodAdmission;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.spec.ClusterKey;
import java.util.Optional;
import java.util.function.Supplier;

/** A writer whose dry runs always succeed. */
public record AcceptingWriter(Supplier<StepOutcome> writing) implements ResourceWriter {
  @Override
  public StepOutcome write(ClusterResource owner, WriteStep.ApiWrite step) {
    return writing.get();
  }

  @Override
  public Optional<Failure> dryRun(ClusterResource owner, WriteStep.Apply step) {
    return Optional.empty();
  }

  @Override
  public PodAdmission dryRunPod(ClusterKey cluster, JsonObject pod) {
    return new PodAdmission.Admitted();
  }
}
