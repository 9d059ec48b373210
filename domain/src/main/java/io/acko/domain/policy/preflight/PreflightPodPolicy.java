package io.acko.domain.policy.preflight;

import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import java.util.List;
import java.util.Optional;

/**
 * Creates the short-lived pods that test a change before any database pod gets it: see {@link
 * Preflight}.
 */
public final class PreflightPodPolicy implements ReconcilePolicy {
  @Override
  public PolicyResult evaluate(ReconcileContext context) {
    List<Preflight> all = Preflight.of(context.observed(), context.cache());
    // If the database pods could not be scheduled with the change, the change waits anyway. A
    // preflight pod with reduced resources would be of no use, so only the full-size pod may be
    // created. That pod shows what the real scheduler does.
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
