package io.acko.planted.policies.domain.policy.twice;

import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;

/** Planted. */
public final class TwicePolicy implements ReconcilePolicy {
  @Override
  public PolicyResult evaluate(ReconcileContext situation) {
    return new PolicyResult.InSync();
  }
}
