package io.acko.adapters.simulation.scenario.script;

/**
 * A value that the demo of {@code acko simulate} expects at one point of its run, such as the
 * number of ready pods. The demo fails if the actual value differs.
 */
public record Expectation(Subject subject, String expected) {
  /** What an expectation is about. */
  public enum Subject {
    /** The cause of an open circuit breaker, or {@code Closed}. */
    BREAKER,
    FAILED_ATTEMPTS,
    READY_PODS
  }
}
