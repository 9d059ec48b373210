package io.acko.planted.policies.domain.reconcile;

import io.acko.domain.policy.ReconcilePolicy;
import io.acko.planted.policies.domain.policy.nosy.NosyPolicy;
import io.acko.planted.policies.domain.policy.quiet.QuietPolicy;
import io.acko.planted.policies.domain.policy.twice.TwicePolicy;
import java.util.List;

final class ReconcilePipeline {
  static final List<ReconcilePolicy> ALL =
      List.of(new QuietPolicy(), new NosyPolicy(), new TwicePolicy(), new TwicePolicy());

  private ReconcilePipeline() {}
}
