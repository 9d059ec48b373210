package io.acko.domain.reconcile.report;

import io.acko.domain.state.dynamicconfig.ConfigDrift;
import io.acko.domain.status.DynamicConfigRollout;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.util.Optional;
import java.util.stream.Collectors;

/** Describes a dynamic configuration change that failed. */
final class DynamicConfigProblems {
  private DynamicConfigProblems() {}

  /** Returns the failure if the change was rolled back or its rollback has failed. */
  static Optional<Problem> of(StatusInput input) {
    return input
        .operatorState()
        .dynamicConfig()
        .flatMap(
            rollout ->
                switch (rollout.stage()) {
                  case APPLYING -> Optional.empty();
                  case RESTORING ->
                      rollout.attempts() > 1 ? rollbackFailed(input, rollout) : Optional.empty();
                  case RESTORED ->
                      Optional.of(
                          new Problem(
                              Reason.DYNAMIC_CONFIG_REJECTED,
                              "The dynamic configuration change was rolled back: "
                                  + rejections(rollout)));
                });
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

  private static String rejections(DynamicConfigRollout rollout) {
    return rollout.rejected().isEmpty()
        ? "not all Aerospike nodes applied it"
        : rollout.rejected().entrySet().stream()
            .map(entry -> entry.getKey() + " did not apply " + entry.getValue())
            .collect(Collectors.joining("; "));
  }
}
