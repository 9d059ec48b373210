package io.acko.domain.policy.rollout;

import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import io.acko.domain.policy.preflight.SuccessorCheck;
import io.acko.domain.state.topology.RackStatefulSet;

/**
 * Moves a scale-down ahead of all other changes if a surplus pod blocks those changes. A surplus
 * pod is one beyond the desired size of its rack.
 *
 * <p>A surplus pod blocks changes if it does not serve, for example because it is Pending or
 * crashes. Every other restart or removal would wait for it (ADR 0020). A surplus pod also blocks
 * changes if the cluster has its maximum number of members, so that a desired pod cannot join.
 *
 * <p>The scale-down also goes first if a restart waits because the pod could not start again. The
 * removal frees a Kubernetes node, quota and an address, one of which may be what that pod needs.
 */
public final class SurplusPodPolicy implements ReconcilePolicy {

  @Override
  public PolicyResult evaluate(ReconcileContext context) {
    // A cluster resumes from hibernation at its previous size.
    if (context.operatorState().disruption().scaleDownRollback().isPresent()
        || context.operatorState().hibernation().isPresent()) {
      return new PolicyResult.InSync();
    }
    return context.topology().statefulSets().stream()
        .filter(set -> set.surplus() > 0)
        .filter(
            set ->
                goesFirst(context.observed(), set)
                    || context.safety().displacedPod().isPresent()
                    || mayUnblockRestart(context))
        // If the removal is not safe, do not wait. A wait would block the later policies that may
        // make the removal safe.
        .filter(set -> context.isSafe(LastPodRemoval.request(set)))
        .findFirst()
        .map(set -> LastPodRemoval.remove(context, set))
        .orElseGet(PolicyResult.InSync::new);
  }

  /** While pods move between racks, no pod is removed before the new pods have been added. */
  private static boolean mayUnblockRestart(ReconcileContext context) {
    return context.topology().pods().size() > context.spec().size()
        && SuccessorCheck.holdsUpRestart(context.observed(), context.now());
  }

  /**
   * Returns whether the last pod does not serve, or any surplus pod is unscheduled. The unscheduled
   * pod could take the Kubernetes node of a restarted pod. A StatefulSet shrinks from the end, so
   * the pods after it must be removed first.
   */
  private static boolean goesFirst(ObservedCluster observed, RackStatefulSet set) {
    return observed.pod(set.lastPod()).filter(pod -> pod.server().isServing()).isEmpty()
        || set.pods().stream()
            .skip(set.target())
            .flatMap(name -> observed.pod(name).stream())
            .anyMatch(pod -> pod.server() == ServerContainerState.ABSENT && pod.awaitsNode());
  }
}
