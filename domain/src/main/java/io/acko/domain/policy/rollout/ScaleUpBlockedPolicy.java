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

/** Says why a cluster does not grow although it is to: the workload leaves such pods out. */
public final class ScaleUpBlockedPolicy implements ReconcilePolicy {

  @Override
  public PolicyResult examine(ReconcileContext situation) {
    List<Rack> racks = situation.spec().racks();
    List<Integer> replicas = ScaleUpCalculator.replicas(situation.observed());
    return IntStream.range(0, racks.size())
        .filter(i -> replicas.get(i) < situation.spec().rackSizes().get(i))
        .mapToObj(i -> StalePvcCheck.obstacle(situation.observed(), racks.get(i), replicas.get(i)))
        .flatMap(Optional::stream)
        .findFirst()
        .<PolicyResult>map(
            why -> new PolicyResult.Wait(new WaitReason("StalePVC", why, Optional.empty())))
        .orElseGet(PolicyResult.InSync::new);
  }
}
