package io.acko.adapters.simulation.oracle;

import java.time.Duration;

/** A violated invariant. */
public record OracleViolation(String oracle, Duration at, String message) {
  @Override
  public String toString() {
    return oracle + " at " + at + ": " + message;
  }
}
