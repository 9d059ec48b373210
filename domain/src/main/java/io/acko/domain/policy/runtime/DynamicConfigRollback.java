package io.acko.domain.policy.runtime;

import io.acko.domain.plan.WaitReason;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.state.dynamicconfig.ConfigDrift;
import io.acko.domain.status.DynamicConfigRollout;
import io.acko.domain.status.PersistedOperatorState;
import io.acko.domain.status.Reason;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Restores the values that the Aerospike nodes had before a dynamic configuration change. */
record DynamicConfigRollback(ReconcileContext context, DynamicConfigRollout rollout) {

  /**
   * Rolls back a change that the spec no longer requests, and then discards its stored progress.
   */
  PolicyResult rollBackSuperseded() {
    return rollout.stage() == DynamicConfigRollout.Stage.RESTORED
        ? store(context.operatorState().withDynamicConfig(Optional.empty()))
        : restoreThenStore(context.operatorState().withDynamicConfig(Optional.empty()));
  }

  /** Rolls back a rejected change and records it as rejected. */
  PolicyResult rollBackRejected() {
    return restoreThenStore(
        context
            .operatorState()
            .withDynamicConfig(
                Optional.of(rollout.withStage(DynamicConfigRollout.Stage.RESTORED))));
  }

  /**
   * Blocks restarts, so that a rejected configuration is not tried on a starting node. If a pod is
   * unhealthy, the rolling restart may proceed to repair it.
   */
  PolicyResult blockRestarts() {
    boolean broken = context.observed().pods().stream().anyMatch(pod -> !pod.server().isServing());
    return broken
        ? new PolicyResult.InSync()
        : PolicyResult.waitFor(
            Reason.DYNAMIC_CONFIG_REJECTED,
            "Aerospike rejected the dynamic configuration change, and the previous values"
                + " were restored. Correct spec.aerospikeConfig, or set "
                + "spec.enableDynamicConfigUpdate to false to apply it with a rolling restart");
  }

  /**
   * Sends the previous values to the nodes that report other values. Stores the state {@code after}
   * only in a reconcile in which no value differs or is unknown.
   */
  private PolicyResult restoreThenStore(PersistedOperatorState after) {
    List<ConfigDrift> drifts = ConfigDrift.of(context.observed(), rollout);
    List<ConfigDrift> known = drifts.stream().filter(drift -> drift.actual().isPresent()).toList();
    if (known.isEmpty()) {
      return drifts.isEmpty()
          ? store(after)
          : SetConfigSteps.waiting(drifts.stream().map(ConfigDrift::text).toList());
    }
    List<WriteStep> steps = new ArrayList<>();
    for (String pod : known.stream().map(ConfigDrift::pod).distinct().toList()) {
      SetConfigSteps.step(
              context,
              pod,
              known.reversed().stream()
                  .filter(drift -> drift.pod().equals(pod))
                  .flatMap(drift -> drift.setting().commands().stream())
                  .toList())
          .ifPresent(steps::add);
    }
    DynamicConfigRollout restoring =
        rollout.stage() == DynamicConfigRollout.Stage.RESTORING
            ? rollout
            : rollout.withStage(DynamicConfigRollout.Stage.RESTORING);
    return SetConfigSteps.apply(
        context,
        steps,
        restoring.attempts() < SetConfigSteps.MAX_ATTEMPTS
            ? restoring.withNextAttempt()
            : restoring);
  }

  private PolicyResult store(PersistedOperatorState after) {
    return new PolicyResult.Wait(
        new WaitReason(
            Reason.APPLYING_DYNAMIC_CONFIG,
            "The previous configuration has been restored on all Aerospike nodes",
            Optional.of(SetConfigSteps.SOON)),
        Optional.of(after));
  }
}
