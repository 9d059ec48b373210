package io.acko.adapters.simulation.oracle;

import java.time.Duration;

/**
 * A violated invariant.
 *
 * @param dataLoss whether the oracle {@linkplain Oracle#reportsDataLoss reports a loss of data}
 */
public record OracleViolation(String oracle, boolean dataLoss, Duration at, String message) {
  @Override
  public String toString() {
    return oracle + " at " + at + ": " + message;
  }
}
