package io.acko.domain.policy.rollout;

import io.acko.domain.plan.WaitReason;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import io.acko.domain.spec.Rack;
import io.acko.domain.state.scaleup.ScaleUpCalculator;
import io.acko.domain.state.scaleup.StalePvcCheck;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Reports a stale PVC that blocks a scale-up. The missing pod cannot report that itself, and the
 * cluster would otherwise look complete.
 */
public final class StalePvcPolicy implements ReconcilePolicy {

  @Override
  public PolicyResult evaluate(ReconcileContext context) {
    List<Rack> racks = context.spec().racks();
    List<Integer> replicas = ScaleUpCalculator.replicas(context.observed());
    return IntStream.range(0, racks.size())
        .filter(i -> replicas.get(i) < context.spec().rackSizes().get(i))
        .mapToObj(i -> StalePvcCheck.blocker(context.observed(), racks.get(i), replicas.get(i)))
        .flatMap(Optional::stream)
        .findFirst()
        .<PolicyResult>map(
            why -> new PolicyResult.Wait(new WaitReason("StalePVC", why, Optional.empty())))
        .orElseGet(PolicyResult.InSync::new);
  }
}
