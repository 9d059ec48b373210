package io.acko.domain.plan;

/**
 * Something to be told as an event on the cluster.
 *
 * @param reason CamelCase, as users filter by it
 * @param once the deduplication key. It determines the name of the Event, so the API server drops a
 *     repetition with the same key.
 */
public record ClusterEvent(Severity severity, String reason, String message, String once) {

  /** The two types of Kubernetes events. */
  public enum Severity {
    NORMAL,
    WARNING
  }
}
