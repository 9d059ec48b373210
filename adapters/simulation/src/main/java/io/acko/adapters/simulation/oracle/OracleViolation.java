package io.acko.adapters.simulation.oracle;

import java.time.Duration;

/**
 * A violated invariant.
 *
 * @param blocksRelease whether the violation {@linkplain OracleViolations#reportBlocking blocks a
 *     release} even if a random seed has found it
 */
public record OracleViolation(String oracle, boolean blocksRelease, Duration at, String message) {
  /** Returns whether both come from one oracle, and either both or neither block a release. */
  public boolean isSameKindAs(OracleViolation other) {
    return oracle.equals(other.oracle) && blocksRelease == other.blocksRelease;
  }

  @Override
  public String toString() {
    return oracle + " at " + at + ": " + message;
  }
}
