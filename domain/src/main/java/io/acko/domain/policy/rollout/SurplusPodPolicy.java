package io.acko.domain.policy.rollout;

import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import io.acko.domain.state.topology.RackStatefulSet;

/**
 * Removes a surplus pod that serves no requests before any other change: a pod that is Pending,
 * crashes, or cannot join a full cluster. Every other disruption would wait for it (ADR 0020). The
 * same applies to a surplus member that keeps a desired pod out of a full cluster.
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
                goesFirst(context.observed(), set) || context.safety().displacedPod().isPresent())
        // Later policies may have to clear the blocker, so they must not wait for it.
        .filter(set -> context.isSafe(LastPodRemoval.request(set)))
        .findFirst()
        .map(set -> LastPodRemoval.remove(context, set))
        .orElseGet(PolicyResult.InSync::new);
  }

  /**
   * A StatefulSet shrinks from the end, so a Pending pod is removed only after the later ones.
   * Until then it could take the Kubernetes node of a restarted pod.
   */
  private static boolean goesFirst(ObservedCluster observed, RackStatefulSet set) {
    return observed.pod(set.lastPod()).filter(pod -> pod.server().isServing()).isEmpty()
        || set.pods().stream()
            .skip(set.target())
            .flatMap(name -> observed.pod(name).stream())
            .anyMatch(pod -> pod.server() == ServerContainerState.ABSENT && pod.awaitsNode());
  }
}
