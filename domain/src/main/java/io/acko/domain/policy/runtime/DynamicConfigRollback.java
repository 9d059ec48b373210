package io.acko.domain.policy.runtime;

import io.acko.domain.plan.WaitReason;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.state.dynamicconfig.ConfigDrift;
import io.acko.domain.status.DynamicConfigRollout;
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
    return restore().orElseGet(this::discard);
  }

  /** Rolls back a rejected change, and then fails, which opens the circuit breaker. */
  PolicyResult rollBackRejected() {
    return restore()
        .or(() -> rollout.rejection().map(PolicyResult.Fail::new))
        .orElseGet(this::discard);
  }

  /**
   * Sends the previous values to the nodes that report other values. Returns nothing once no value
   * differs or is unknown.
   */
  private Optional<PolicyResult> restore() {
    List<ConfigDrift> drifts = ConfigDrift.of(context.observed(), rollout);
    return drifts.isEmpty() || rollout.stage() == DynamicConfigRollout.Stage.RESTORED
        ? Optional.empty()
        : Optional.of(restore(drifts));
  }

  private PolicyResult restore(List<ConfigDrift> drifts) {
    List<ConfigDrift> known = drifts.stream().filter(drift -> drift.actual().isPresent()).toList();
    if (known.isEmpty()) {
      return SetConfigSteps.waiting(drifts.stream().map(ConfigDrift::text).toList());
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

  private PolicyResult discard() {
    return new PolicyResult.Wait(
        new WaitReason(
            Reason.APPLYING_DYNAMIC_CONFIG,
            "The previous configuration has been restored on all Aerospike nodes",
            Optional.of(SetConfigSteps.SOON)),
        Optional.of(context.operatorState().withDynamicConfig(Optional.empty())));
  }
}
