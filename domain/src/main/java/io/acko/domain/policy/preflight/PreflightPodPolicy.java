package io.acko.domain.policy.preflight;

import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import java.util.List;
import java.util.Optional;

/** Creates the preflight pods that a change needs. */
public final class PreflightPodPolicy implements ReconcilePolicy {
  @Override
  public PolicyResult evaluate(ReconcileContext context) {
    List<Preflight> all = Preflight.of(context.observed(), context.cache());
    // A small pod cannot help a change that does not fit, and would only run into its deadline.
    boolean fits = SchedulingCheck.of(context.observed()).obstacle(all).isEmpty();
    return PolicyResult.of(
        all.stream()
            .flatMap(
                preflight ->
                    preflight
                        .nextPod()
                        .filter(pod -> fits || pod.equals(preflight.sizes().fullSize()))
                        .stream())
            .<WriteStep>map(pod -> new WriteStep.Apply(pod, Optional.empty()))
            .toList());
  }
}
