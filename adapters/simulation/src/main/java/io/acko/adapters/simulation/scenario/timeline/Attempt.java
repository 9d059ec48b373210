package io.acko.adapters.simulation.scenario.timeline;

import java.time.Duration;

/**
 * A reconcile that the circuit breaker counted as a failure, or the success that followed.
 *
 * @param at when the reconcile ended
 */
public record Attempt(Duration at, Kind kind, boolean failed) {

  /** Why the circuit breaker permitted the reconcile. */
  public enum Kind {
    /** The breaker was closed, or the spec had changed. */
    REGULAR("attempt"),
    /** The user had requested a retry. */
    FORCED("forced retry"),
    /** The breaker was half-open. */
    TRIAL("trial");

    private final String text;

    Kind(String text) {
      this.text = text;
    }
  }

  /** Returns a text such as {@code trial failed}. */
  public String text() {
    return kind.text + (failed ? " failed" : " succeeded");
  }

  Attempt since(Duration begin) {
    return new Attempt(at.minus(begin), kind, failed);
  }
}
