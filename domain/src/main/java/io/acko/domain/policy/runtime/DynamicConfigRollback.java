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

/** Giving servers back what they had before a trial. */
record DynamicConfigRollback(ReconcileContext situation, DynamicConfigRollout trial) {

  /** For a wish that has changed meanwhile: nothing is left of the trial then. */
  PolicyResult thenForget() {
    return trial.stage() == DynamicConfigRollout.Stage.RESTORED
        ? remembering(situation.ledger().withDynamicConfig(Optional.empty()))
        : towards(situation.ledger().withDynamicConfig(Optional.empty()));
  }

  /** For a wish that servers refuse: it is remembered as refused. */
  PolicyResult thenRest() {
    return towards(
        situation
            .ledger()
            .withDynamicConfig(Optional.of(trial.in(DynamicConfigRollout.Stage.RESTORED))));
  }

  /**
   * What running servers refuse is not tried on one that starts either. A pod that is broken is
   * another matter, and the restart's to mend.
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
                "running servers do not take the changed settings and have what they had; correct"
                    + " the configuration, or set enableDynamicConfigUpdate to false to have it"
                    + " brought about by restarts",
                Optional.empty()));
  }

  private PolicyResult towards(OperatorState after) {
    List<ConfigDrift> drifts = ConfigDrift.of(situation.observed(), trial);
    List<ConfigDrift> known = drifts.stream().filter(drift -> drift.has().isPresent()).toList();
    if (known.isEmpty()) {
      return drifts.isEmpty()
          ? remembering(after)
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

  private PolicyResult remembering(OperatorState after) {
    return new PolicyResult.Wait(
        new WaitReason(
            SetConfigSteps.REASON,
            "running servers have what they had before",
            Optional.of(SetConfigSteps.SOON)),
        Optional.of(after));
  }
}
