package io.acko.domain.plan;

import io.acko.domain.status.ClusterStatus;
import java.util.List;
import java.util.Optional;

/**
 * The result of a reconcile after its steps have run.
 *
 * @param events the events to record before the status is written; best effort
 * @param status the status to write if it differs from the current one; empty if none is due
 * @param postStatusSteps steps that must follow the status write, such as removing a force
 *     annotation
 * @param retries the writes that are backing off, for the next plan
 */
public record ReconcileResult(
    List<ClusterEvent> events,
    Optional<ClusterStatus> status,
    List<WriteStep.ApiWrite> postStatusSteps,
    Requeue requeue,
    WriteRetries retries) {
  public ReconcileResult {
    events = List.copyOf(events);
    postStatusSteps = List.copyOf(postStatusSteps);
  }
}
