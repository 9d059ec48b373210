package io.acko.domain.policy.rollout;

import io.acko.domain.disruption.DisruptionRequest;
import io.acko.domain.policy.DisruptionPlanner;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.state.topology.RackStatefulSet;
import java.util.List;

/** Plans the removal of a StatefulSet's last pod, with the safety checks. */
final class LastPodRemoval {
  private LastPodRemoval() {}

  static PolicyResult remove(ReconcileContext context, RackStatefulSet set) {
    return DisruptionPlanner.plan(
        context,
        request(set),
        "Removal of " + set.lastPod(),
        List.of(set.scaleTo(set.replicas() - 1, set.lastPod() + " is scaled down")));
  }

  static DisruptionRequest request(RackStatefulSet set) {
    return DisruptionRequest.scaleDown(set.name(), set.replicas(), set.lastPod());
  }
}
