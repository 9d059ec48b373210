package io.acko.domain.status;

import java.time.Instant;

/**
 * One condition of the cluster.
 *
 * @param since when its truth last changed
 */
public record Condition(
    ConditionType type,
    Status truth,
    String reason,
    String message,
    long observedGeneration,
    Instant since) {

  /** True, false, or not known. */
  public enum Status {
    TRUE("True"),
    FALSE("False"),
    UNKNOWN("Unknown");

    private final String text;

    Status(String text) {
      this.text = text;
    }

    /** The text on the wire. */
    public String text() {
      return text;
    }

    public static Status of(boolean holds) {
      return holds ? TRUE : FALSE;
    }
  }
}
