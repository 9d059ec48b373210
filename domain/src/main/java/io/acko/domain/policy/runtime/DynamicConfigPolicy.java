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
  public PolicyResult evaluate(ReconcileContext context) {
    Optional<DynamicConfigPlan> plan = context.dynamicConfigPlan();
    Optional<DynamicConfigRollout> rollout = context.operatorState().dynamicConfig();
    if (rollout.isPresent() && isSuperseded(plan, rollout.get())) {
      return new DynamicConfigRollback(context, rollout.get()).rollBackSuperseded();
    }
    if (plan.isEmpty()) {
      return new PolicyResult.InSync();
    }
    DynamicConfigApplier applier = new DynamicConfigApplier(context, plan.get());
    return rollout
        .map(
            begun ->
                switch (begun.stage()) {
                  case APPLYING -> applier.advance(begun);
                  case RESTORING -> new DynamicConfigRollback(context, begun).rollBackRejected();
                  case RESTORED -> new DynamicConfigRollback(context, begun).blockRestarts();
                })
        .orElseGet(applier::begin);
  }

  /** A rollout for a different configuration is rolled back before a new one starts. */
  private static boolean isSuperseded(
      Optional<DynamicConfigPlan> plan, DynamicConfigRollout rollout) {
    return plan.filter(desired -> desired.changeHash().equals(rollout.configHash())).isEmpty();
  }
}
