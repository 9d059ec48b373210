package io.acko.domain.policy.runtime;

import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import io.acko.domain.state.dynamicconfig.DynamicConfigPlan;
import io.acko.domain.status.DynamicConfigRollout;
import java.util.Optional;

/** Tells running servers what they can take without a restart. */
public final class DynamicConfigPolicy implements ReconcilePolicy {

  @Override
  public PolicyResult examine(ReconcileContext situation) {
    Optional<DynamicConfigPlan> plan = situation.live();
    Optional<DynamicConfigRollout> trial = situation.ledger().dynamicConfig();
    if (trial.isPresent() && isAnother(plan, trial.get())) {
      return new DynamicConfigRollback(situation, trial.get()).thenForget();
    }
    if (plan.isEmpty()) {
      return new PolicyResult.InSync();
    }
    DynamicConfigApplier application = new DynamicConfigApplier(situation, plan.get());
    return trial
        .map(
            begun ->
                switch (begun.stage()) {
                  case APPLYING -> application.goOn(begun);
                  case RESTORING -> new DynamicConfigRollback(situation, begun).thenRest();
                  case RESTORED -> new DynamicConfigRollback(situation, begun).rest();
                })
        .orElseGet(application::begin);
  }

  /** What was begun for another wish is taken back before anything else is begun. */
  private static boolean isAnother(Optional<DynamicConfigPlan> plan, DynamicConfigRollout trial) {
    return plan.filter(wanted -> wanted.wish().equals(trial.wish())).isEmpty();
  }
}
