package io.acko.planted.policies.domain.policy.nosy;

import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import io.acko.planted.policies.domain.policy.quiet.QuietPolicy;

/** Planted. */
public final class NosyPolicy implements ReconcilePolicy {
  @Override
  public PolicyResult evaluate(ReconcileContext situation) {
    new QuietPolicy().evaluate(situation);
    return new PolicyResult.InSync();
  }
}
