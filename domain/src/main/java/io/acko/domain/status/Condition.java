package io.acko.domain.status;

import java.time.Instant;

/**
 * A status condition of a cluster.
 *
 * @param lastTransitionTime when its status last changed
 */
public record Condition(
    ConditionType type,
    Status status,
    String reason,
    String message,
    long observedGeneration,
    Instant lastTransitionTime) {

  /** The status of a condition. */
  public enum Status {
    TRUE("True"),
    FALSE("False"),
    UNKNOWN("Unknown");

    private final String text;

    Status(String text) {
      this.text = text;
    }

    /** Returns the name used in the Kubernetes API. */
    public String text() {
      return text;
    }

    public static Status of(boolean value) {
      return value ? TRUE : FALSE;
    }
  }
}
