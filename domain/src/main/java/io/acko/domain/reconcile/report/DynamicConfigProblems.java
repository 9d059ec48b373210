package io.acko.domain.reconcile.report;

import io.acko.domain.state.dynamicconfig.ConfigDrift;
import io.acko.domain.status.DynamicConfigRollout;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.util.Optional;
import java.util.stream.Collectors;

/** Describes a dynamic configuration change whose rollback fails. */
final class DynamicConfigProblems {
  private DynamicConfigProblems() {}

  /** Returns the problem once a second attempt to restore the previous values is needed. */
  static Optional<Problem> of(StatusInput input) {
    return input
        .operatorState()
        .dynamicConfig()
        .filter(
            rollout ->
                rollout.stage() == DynamicConfigRollout.Stage.RESTORING && rollout.attempts() > 1)
        .flatMap(rollout -> rollbackFailed(input, rollout));
  }

  private static Optional<Problem> rollbackFailed(StatusInput input, DynamicConfigRollout rollout) {
    String drift =
        ConfigDrift.of(input.observed(), rollout).stream()
            .map(ConfigDrift::text)
            .collect(Collectors.joining("; "));
    return drift.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Problem(
                Reason.ROLLBACK_FAILED,
                "The rollback of a dynamic configuration change failed and is being retried: "
                    + drift));
  }
}
