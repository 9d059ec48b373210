package io.acko.adapters.simulation.oracle;

import java.util.ArrayList;
import java.util.List;

/**
 * Checks that changing the spec and reverting it restores the same objects. Ignores UIDs, versions,
 * times, revision names and PVCs, which a scale-down retains by design.
 */
public final class RevertOracle implements Oracle {
  private final OracleViolations violations;
  private List<String> before = List.of();

  public RevertOracle(OracleViolations violations) {
    this.violations = violations;
  }

  /** Records the state before the change, one line per object. */
  public void recordBefore(List<String> endState) {
    before = List.copyOf(endState);
  }

  /** Compares the state after the revert with the recorded one. */
  public void requireRestored(List<String> endState) {
    without(endState, before)
        .forEach(line -> violations.reportBlocking(this, "unexpected after revert: " + line));
    without(before, endState)
        .forEach(line -> violations.reportBlocking(this, "missing after revert: " + line));
  }

  private static List<String> without(List<String> all, List<String> others) {
    List<String> rest = new ArrayList<>(all);
    rest.removeAll(others);
    return rest;
  }

  /** Reports that the webhook does not let the user take a change back. */
  public void reportDenial(String errors) {
    violations.reportBlocking(this, "the revert was denied: " + errors);
  }
}
