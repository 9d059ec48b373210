package io.acko.domain.plan;

import io.acko.domain.status.ClusterStatus;
import java.util.List;
import java.util.Optional;

/**
 * The result of a reconcile after its steps have run.
 *
 * @param notices the events to record before the status is written; best effort
 * @param status the status to write if it differs from the current one; empty if none is due
 * @param epilogue steps that must follow the status write, such as removing a force annotation
 */
public record ReconcileResult(
    List<ClusterEvent> notices,
    Optional<ClusterStatus> status,
    List<Step.OnObject> epilogue,
    Requeue requeue) {
  public ReconcileResult {
    notices = List.copyOf(notices);
    epilogue = List.copyOf(epilogue);
  }
}
