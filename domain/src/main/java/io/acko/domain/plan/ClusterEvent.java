package io.acko.domain.plan;

import io.acko.domain.api.PublicApi;

/**
 * A Kubernetes Event to record on the cluster resource.
 *
 * @param reason the CamelCase event reason
 * @param dedupKey the deduplication key. It determines the name of the Event, so the API server
 *     drops a repetition with the same key.
 */
@PublicApi
public record ClusterEvent(Severity severity, String reason, String message, String dedupKey) {

  /** The type of a Kubernetes Event. */
  public enum Severity {
    NORMAL,
    WARNING
  }

  public static ClusterEvent normal(String reason, String message, String dedupKey) {
    return new ClusterEvent(Severity.NORMAL, reason, message, dedupKey);
  }

  public static ClusterEvent warning(String reason, String message, String dedupKey) {
    return new ClusterEvent(Severity.WARNING, reason, message, dedupKey);
  }
}
