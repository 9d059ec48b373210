package io.acko.domain.plan;

import io.acko.domain.breaker.ForceRetryAnnotation;
import io.acko.domain.status.ClusterStatus;
import java.util.List;
import java.util.Optional;

/**
 * The result of a reconcile after its steps have run.
 *
 * @param events the events to record before the status is written; best effort
 * @param status the status to write if it differs from the current one; empty if no status needs to
 *     be written
 * @param usedTokens the force-reconcile annotations that this reconcile has handled. They are
 *     removed only after the status write, so that a crash does not lose the user's request
 * @param retries the writes that are backing off, for the next plan
 */
public record ReconcileResult(
    List<ClusterEvent> events,
    Optional<ClusterStatus> status,
    List<ForceRetryAnnotation> usedTokens,
    Requeue requeue,
    WriteRetries retries) {
  public ReconcileResult {
    events = List.copyOf(events);
    usedTokens = List.copyOf(usedTokens);
  }
}
