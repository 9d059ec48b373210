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

/** What is told of an operation on demand: that it begins, how it ends, and that it is given up. */
final class OperationEvents {
  private static final String REASON = "Operation";

  private OperationEvents() {}

  static List<ClusterEvent> of(ClusterResource resource, ClusterStatus after) {
    Optional<OperationState> before = resource.status().ledger().operation();
    Optional<OperationState> now = after.ledger().operation();
    Optional<ClusterEvent> left =
        before
            .filter(OperationState::isUnderWay)
            .filter(run -> now.filter(one -> one.id().equals(run.id())).isEmpty())
            .map(run -> notice(Severity.NORMAL, run, "given up", resource));
    Optional<ClusterEvent> told =
        now.filter(run -> before.filter(one -> isSame(one, run)).isEmpty())
            .map(run -> told(run, resource));
    return Stream.concat(left.stream(), told.stream()).toList();
  }

  private static boolean isSame(OperationState one, OperationState other) {
    return one.id().equals(other.id()) && one.stage() == other.stage();
  }

  private static ClusterEvent told(OperationState run, ClusterResource resource) {
    return switch (run.stage()) {
      case IN_PROGRESS -> notice(Severity.NORMAL, run, "begins", resource);
      case COMPLETED -> notice(Severity.NORMAL, run, "is completed", resource);
      case ERROR -> notice(Severity.WARNING, run, "has failed", resource);
    };
  }

  private static ClusterEvent notice(
      Severity severity, OperationState run, String what, ClusterResource resource) {
    return new ClusterEvent(
        severity,
        REASON,
        run.kind().text()
            + " "
            + run.id()
            + " "
            + what
            + ": "
            + run.completed().size()
            + " pods done, "
            + run.due().size()
            + " to go"
            + (run.message().isEmpty() ? "" : "; " + run.message()),
        "operation/" + run.id() + "/" + what + "/" + occasion(run, resource.status()));
  }

  /**
   * An end is known by the last pods that were due, whatever status was written while they were
   * awaited: a process that begins with an old view tells the same end (promise 8016).
   */
  private static String occasion(OperationState run, ClusterStatus before) {
    return before
        .ledger()
        .operation()
        .filter(was -> !run.isUnderWay() && was.id().equals(run.id()) && !was.due().isEmpty())
        .map(was -> was.due().values().stream().map(Uid::text).collect(Collectors.joining(" ")))
        .orElseGet(() -> EventFactory.written(before));
  }
}
