package io.acko.domain.policy.runtime;

import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.plan.Step;
import io.acko.domain.plan.WaitReason;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.state.dynamicconfig.ConfigDrift;
import io.acko.domain.status.DynamicConfigRollout;
import io.acko.domain.status.OperatorState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Restores the values that the Aerospike nodes had before a dynamic configuration change. */
record DynamicConfigRollback(ReconcileContext situation, DynamicConfigRollout trial) {

  /** Rolls back a superseded change and then discards its state. */
  PolicyResult thenForget() {
    return trial.stage() == DynamicConfigRollout.Stage.RESTORED
        ? store(situation.ledger().withDynamicConfig(Optional.empty()))
        : restoreThenStore(situation.ledger().withDynamicConfig(Optional.empty()));
  }

  /** Rolls back a rejected change and records it as rejected. */
  PolicyResult thenRest() {
    return restoreThenStore(
        situation
            .ledger()
            .withDynamicConfig(Optional.of(trial.in(DynamicConfigRollout.Stage.RESTORED))));
  }

  /**
   * Blocks restarts, so that a rejected configuration is not tried on a starting node. If a pod is
   * unhealthy, the rolling restart may proceed to repair it.
   */
  PolicyResult rest() {
    boolean broken =
        situation.observed().pods().stream()
            .anyMatch(pod -> pod.server() != ServerContainerState.READY);
    return broken
        ? new PolicyResult.InSync()
        : new PolicyResult.Wait(
            new WaitReason(
                "DynamicConfigRejected",
                "Aerospike rejected the dynamic configuration change, and the previous values"
                    + " were restored. Correct spec.aerospikeConfig, or set "
                    + "spec.enableDynamicConfigUpdate to false to apply it with a rolling restart",
                Optional.empty()));
  }

  private PolicyResult restoreThenStore(OperatorState after) {
    List<ConfigDrift> drifts = ConfigDrift.of(situation.observed(), trial);
    List<ConfigDrift> known = drifts.stream().filter(drift -> drift.has().isPresent()).toList();
    if (known.isEmpty()) {
      return drifts.isEmpty()
          ? store(after)
          : SetConfigSteps.waiting(drifts.stream().map(ConfigDrift::text).toList());
    }
    List<Step> steps = new ArrayList<>();
    for (String pod : known.stream().map(ConfigDrift::pod).distinct().toList()) {
      SetConfigSteps.step(
              situation,
              pod,
              known.stream()
                  .filter(drift -> drift.pod().equals(pod))
                  .map(drift -> drift.setting().orderFor(drift.setting().value()))
                  .toList()
                  .reversed())
          .ifPresent(steps::add);
    }
    DynamicConfigRollout restoring =
        trial.stage() == DynamicConfigRollout.Stage.RESTORING
            ? trial
            : trial.in(DynamicConfigRollout.Stage.RESTORING);
    return SetConfigSteps.acting(
        situation,
        steps,
        restoring.tries() < SetConfigSteps.TRIES ? restoring.triedAgain() : restoring);
  }

  private PolicyResult store(OperatorState after) {
    return new PolicyResult.Wait(
        new WaitReason(
            SetConfigSteps.REASON,
            "The previous configuration is restored on all Aerospike nodes",
            Optional.of(SetConfigSteps.SOON)),
        Optional.of(after));
  }
}
