package io.acko.planted.policies.domain.policy.quiet;

import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;

/** Planted. */
public final class QuietPolicy implements ReconcilePolicy {
  @Override
  public PolicyResult evaluate(ReconcileContext situation) {
    return new PolicyResult.InSync();
  }
}
