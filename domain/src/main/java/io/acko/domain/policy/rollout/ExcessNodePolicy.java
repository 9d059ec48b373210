package io.acko.domain.policy.rollout;

import io.acko.domain.disruption.DisruptionGuard;
import io.acko.domain.disruption.OrphanNodes;
import io.acko.domain.disruption.SafetyResult;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import io.acko.domain.state.topology.RackStatefulSet;
import io.acko.domain.state.topology.RackTopology;

/**
 * Removes a surplus pod whose empty node cannot join because the cluster is full, as after a manual
 * scale-up to nine pods. It never becomes ready, so it would block every other change.
 */
public final class ExcessNodePolicy implements ReconcilePolicy {

  @Override
  public PolicyResult evaluate(ReconcileContext context) {
    if (context.operatorState().disruption().scaleDownRollback().isPresent()) {
      return new PolicyResult.InSync();
    }
    return RackTopology.of(context.observed()).statefulSets().stream()
        .filter(set -> set.surplus() > 0)
        .filter(set -> OrphanNodes.isEmptyExcessNode(context.observed(), set.lastPod()))
        // Later stages may have to clear the blocker, so they must not wait for it.
        .filter(set -> isSafe(context, set))
        .findFirst()
        .map(set -> LastPodRemoval.remove(context, set))
        .orElseGet(PolicyResult.InSync::new);
  }

  private static boolean isSafe(ReconcileContext context, RackStatefulSet set) {
    return DisruptionGuard.check(
            context.observed(), context.operatorState(), LastPodRemoval.request(set), context.now())
        instanceof SafetyResult.Safe;
  }
}
