package io.acko.domain.policy.rollout;

import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;

/**
 * Reports a stale PVC that blocks a scale-up. The missing pod cannot report that itself, and the
 * cluster would otherwise look complete.
 */
public final class StalePvcPolicy implements ReconcilePolicy {

  @Override
  public PolicyResult evaluate(ReconcileContext context) {
    return BlockedScaleUp.of(context).orElseGet(PolicyResult.InSync::new);
  }
}
