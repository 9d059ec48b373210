package io.acko.domain.policy.rollout;

import io.acko.domain.disruption.facts.DisruptionRequest;
import io.acko.domain.disruption.facts.OrderedPodCreation;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.state.topology.RackStatefulSet;
import java.util.ArrayList;
import java.util.List;

/** Plans the removal of a StatefulSet's last pod, with the safety checks. */
final class LastPodRemoval {
  private LastPodRemoval() {}

  static PolicyResult remove(ReconcileContext context, RackStatefulSet set) {
    String why = set.lastPod() + " is scaled down";
    List<WriteStep> steps = new ArrayList<>(List.of(set.scaleTo(set.replicas() - 1, why)));
    // With OrderedReady, Kubernetes delays the removal until the earlier pods are Ready. The safety
    // checks are valid only now, so the operator deletes the pod itself.
    context
        .observed()
        .pod(set.lastPod())
        .filter(
            pod -> !pod.terminating() && OrderedPodCreation.delaysRemoval(context.observed(), set))
        .ifPresent(pod -> steps.add(WriteStep.Delete.of(pod, why)));
    return DisruptionPlanner.plan(context, request(set), "Removal of " + set.lastPod(), steps);
  }

  static DisruptionRequest request(RackStatefulSet set) {
    return DisruptionRequest.scaleDown(set.name(), set.replicas(), set.lastPod());
  }
}
