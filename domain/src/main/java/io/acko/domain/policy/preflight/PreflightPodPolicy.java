package io.acko.domain.policy.preflight;

import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import java.util.Optional;

/** Creates the preflight pods that a change needs. */
public final class PreflightPodPolicy implements ReconcilePolicy {
  @Override
  public PolicyResult evaluate(ReconcileContext context) {
    return PolicyResult.of(
        Preflight.of(context.observed(), context.cache()).stream()
            .filter(Preflight::needsPod)
            .<WriteStep>map(
                preflight -> new WriteStep.Apply(preflight.manifest(), Optional.empty()))
            .toList());
  }
}
