package io.acko.application.reconcile;

import io.acko.application.port.kubernetes.ResourceWriter;
import io.acko.domain.failure.Failure;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.plan.Step;
import io.acko.domain.plan.StepOutcome;
import java.util.Optional;
import java.util.function.Supplier;

/** A writer whose dry runs always succeed. */
public record WillingWriter(Supplier<StepOutcome> writing) implements ResourceWriter {
  @Override
  public StepOutcome write(ClusterResource owner, Step.OnObject step) {
    return writing.get();
  }

  @Override
  public Optional<Failure> rehearse(ClusterResource owner, Step.Apply step) {
    return Optional.empty();
  }
}
