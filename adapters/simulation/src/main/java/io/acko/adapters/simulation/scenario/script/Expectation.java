package io.acko.adapters.simulation.scenario.script;

/**
 * A value that the demo checks. The demo fails if the operator does not behave as its text claims.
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
