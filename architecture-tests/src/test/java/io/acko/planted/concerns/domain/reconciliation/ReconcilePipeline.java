package io.acko.planted.concerns.domain.reconciliation;

import io.acko.domain.policy.ReconcilePolicy;
import io.acko.planted.concerns.domain.concern.nosy.NosyPolicy;
import io.acko.planted.concerns.domain.concern.quiet.QuietPolicy;
import io.acko.planted.concerns.domain.concern.twice.TwicePolicy;
import java.util.List;

final class ReconcilePipeline {
  static final List<ReconcilePolicy> ALL =
      List.of(new QuietPolicy(), new NosyPolicy(), new TwicePolicy(), new TwicePolicy());

  private ReconcilePipeline() {}
}
