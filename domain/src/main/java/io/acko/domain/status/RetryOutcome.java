package io.acko.domain.status;

import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** What has become of a forced retry, according to a status that was written after the request. */
public sealed interface RetryOutcome {
  /** The operator has not yet reached the step that may have failed before. */
  record Pending() implements RetryOutcome {}

  /** Nothing has failed. The change may still be in progress. */
  record Succeeded() implements RetryOutcome {}

  /** The attempt has failed, whether or not the circuit breaker counts that failure. */
  record Failed(String message) implements RetryOutcome {}

  /** The change waits for something that a retry of the cluster does not cure. */
  record Blocked(Problem cause) implements RetryOutcome {}

  /** Reads the outcome. A failure takes precedence over a wait. */
  static RetryOutcome of(ClusterStatus status) {
    return failure(status)
        .<RetryOutcome>map(Failed::new)
        .or(() -> obstacle(status).map(Blocked::new))
        .orElseGet(() -> precedesAttempt(status) ? new Pending() : new Succeeded());
  }

  private static Optional<String> failure(ClusterStatus status) {
    if (!status.breaker().isClean()) {
      return Optional.of(status.breaker().message());
    }
    Set<Reason> uncounted =
        Set.of(
            Reason.ROLLBACK_FAILED,
            Reason.PROTECTION_DEGRADED,
            Reason.PDB_DENIED,
            Reason.MONITORING_FAILED);
    return first(status, uncounted)
        .map(Problem::message)
        .or(
            () ->
                status
                    .operatorState()
                    .operation()
                    .filter(operation -> operation.stage() == OperationState.Stage.ERROR)
                    .map(operation -> "Operation " + operation.id() + ": " + operation.message()));
  }

  /** Kubernetes retries its own steps, and a restore has a circuit breaker of its own. */
  private static Optional<Problem> obstacle(ClusterStatus status) {
    Set<Reason> retriedElsewhere =
        Set.of(Reason.BOOTSTRAP_FAILED, Reason.POD_NOT_CREATED, Reason.VOLUME_EXPANSION_FAILED);
    return status.problem(Category.BLOCKED).or(() -> first(status, retriedElsewhere));
  }

  private static Optional<Problem> first(ClusterStatus status, Set<Reason> reasons) {
    return status.problems().stream()
        .filter(problem -> reasons.contains(problem.reason()))
        .findFirst();
  }

  /**
   * Returns whether the operator is still testing the change in a preflight pod, restoring pods
   * first, repeating a step that got no answer, confirming a disruption such as a pod restart, or
   * setting values on the running servers.
   */
  private static boolean precedesAttempt(ClusterStatus status) {
    Optional<String> activity = status.condition(ConditionType.RECONCILING).map(Condition::reason);
    return Stream.of(Reason.PREFLIGHT_RUNNING, Reason.RESTORING_PODS)
            .anyMatch(reason -> activity.equals(Optional.of(reason.text())))
        || status.problem(Reason.DEFERRED).isPresent()
        || status.operatorState().journal().recorded().isPresent()
        || status.operatorState().dynamicConfig().isPresent();
  }
}
