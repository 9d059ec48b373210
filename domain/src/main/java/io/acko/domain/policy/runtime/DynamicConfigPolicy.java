package io.acko.domain.policy.runtime;

import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import io.acko.domain.state.dynamicconfig.DynamicConfigPlan;
import io.acko.domain.status.DynamicConfigRollout;
import java.util.Optional;

/**
 * Applies configuration changes that need no restart with {@code set-config}.
 *
 * <p>It records the current values, sets the new ones, and reads them back, because the server
 * responds {@code ok} to some values that it treats as 0. A pod's configuration hash changes only
 * after the read-back. If any node rejects the change, all nodes are rolled back.
 */
public final class DynamicConfigPolicy implements ReconcilePolicy {

  @Override
  public PolicyResult examine(ReconcileContext context) {
    Optional<DynamicConfigPlan> plan = context.live();
    Optional<DynamicConfigRollout> rollout = context.ledger().dynamicConfig();
    if (rollout.isPresent() && isSuperseded(plan, rollout.get())) {
      return new DynamicConfigRollback(context, rollout.get()).thenForget();
    }
    if (plan.isEmpty()) {
      return new PolicyResult.InSync();
    }
    DynamicConfigApplier applier = new DynamicConfigApplier(context, plan.get());
    return rollout
        .map(
            begun ->
                switch (begun.stage()) {
                  case APPLYING -> applier.goOn(begun);
                  case RESTORING -> new DynamicConfigRollback(context, begun).thenRest();
                  case RESTORED -> new DynamicConfigRollback(context, begun).rest();
                })
        .orElseGet(applier::begin);
  }

  /** A rollout for a different configuration is rolled back before a new one starts. */
  private static boolean isSuperseded(
      Optional<DynamicConfigPlan> plan, DynamicConfigRollout rollout) {
    return plan.filter(desired -> desired.wish().equals(rollout.wish())).isEmpty();
  }
}
