package io.acko.domain.policy.rollout;

import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;

/**
 * Reports that a scale-up is blocked by a stale PVC, which an earlier pod left behind with outdated
 * records. The new pod is not created, so without this report nothing would show the problem.
 */
public final class StalePvcPolicy implements ReconcilePolicy {

  @Override
  public PolicyResult evaluate(ReconcileContext context) {
    return BlockedScaleUp.of(context).orElseGet(PolicyResult.InSync::new);
  }
}
