package io.acko.domain.reconcile.report;

import io.acko.domain.observation.ClusterResource;
import io.acko.domain.plan.ClusterEvent;
import io.acko.domain.plan.ClusterEvent.Severity;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.OperationState;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Creates the events for the start, end and cancellation of an on-demand operation. */
final class OperationEvents {
  private static final String REASON = "Operation";

  private OperationEvents() {}

  static List<ClusterEvent> of(ClusterResource resource, ClusterStatus after) {
    Optional<OperationState> before = resource.status().operatorState().operation();
    Optional<OperationState> now = after.operatorState().operation();
    Optional<ClusterEvent> cancelled =
        before
            .filter(OperationState::isInProgress)
            .filter(operation -> now.filter(one -> one.id().equals(operation.id())).isEmpty())
            .map(operation -> event(Severity.NORMAL, operation, "cancelled", resource));
    Optional<ClusterEvent> changed =
        now.filter(operation -> before.filter(one -> isSame(one, operation)).isEmpty())
            .map(operation -> stageEvent(operation, resource));
    return Stream.concat(cancelled.stream(), changed.stream()).toList();
  }

  private static boolean isSame(OperationState one, OperationState other) {
    return one.id().equals(other.id()) && one.stage() == other.stage();
  }

  private static ClusterEvent stageEvent(OperationState operation, ClusterResource resource) {
    return switch (operation.stage()) {
      case IN_PROGRESS -> event(Severity.NORMAL, operation, "started", resource);
      case COMPLETED -> event(Severity.NORMAL, operation, "completed", resource);
      case ERROR -> event(Severity.WARNING, operation, "failed", resource);
    };
  }

  private static ClusterEvent event(
      Severity severity, OperationState operation, String verb, ClusterResource resource) {
    return new ClusterEvent(
        severity,
        REASON,
        operation.kind().text()
            + " "
            + operation.id()
            + " "
            + verb
            + ": "
            + operation.completed().size()
            + " pods done, "
            + operation.pendingPods().size()
            + " remaining"
            + (operation.message().isEmpty() ? "" : "; " + operation.message()),
        "operation/"
            + operation.id()
            + "/"
            + verb
            + "/"
            + dedupSuffix(operation, resource.status()));
  }

  /**
   * Returns the last part of the event's deduplication key, which is normally the time of the
   * previous status write. If the operation has just ended, the UIDs of the pods that were still
   * pending are used instead, if there are any. An operator that starts with a stale cache then
   * computes the same key.
   */
  private static String dedupSuffix(OperationState operation, ClusterStatus before) {
    return before
        .operatorState()
        .operation()
        .filter(
            was ->
                !operation.isInProgress()
                    && was.id().equals(operation.id())
                    && !was.pendingPods().isEmpty())
        .map(
            was ->
                was.pendingPods().values().stream().map(Uid::text).collect(Collectors.joining(" ")))
        .orElseGet(() -> EventFactory.lastStatusWrite(before));
  }
}
