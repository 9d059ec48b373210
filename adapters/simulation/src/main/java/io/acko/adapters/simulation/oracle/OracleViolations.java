package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.engine.SimulationEngine;
import java.util.ArrayList;
import java.util.List;

/**
 * Collects the violations of one run. Keeps only the first few of each {@linkplain
 * OracleViolation#isSameKindAs kind}, so that a frequent violation hides neither those of another
 * oracle nor one that blocks a release.
 */
public final class OracleViolations {
  private static final int MAX_PER_KIND = 5;

  private final SimulationEngine engine;
  private final List<OracleViolation> all = new ArrayList<>();

  public OracleViolations(SimulationEngine engine) {
    this.engine = engine;
  }

  /**
   * Reports a violation that blocks a release. Use it in these cases, and whenever you are in
   * doubt:
   *
   * <ul>
   *   <li>A record, a backup or metadata was lost or overwritten, or a deleted record has returned.
   *   <li>The operator broke a rule that protects data, even if this run happened to lose nothing.
   *   <li>The status hides a loss, or reports replicas that do not exist.
   *   <li>The cluster does not recover, or the way out that the status offers does not work.
   *   <li>The operator has thrown an exception.
   * </ul>
   */
  public void reportBlocking(Oracle oracle, String message) {
    add(
        new OracleViolation(
            oracle.name(), /* blocksRelease= */ true, engine.clock().elapsed(), message));
  }

  /**
   * Reports a false alarm, a needless wait or request, or a wrong phase or message. A long run of
   * random seeds only prints and counts such a violation. Every other test fails on it.
   */
  public void reportNonBlocking(Oracle oracle, String message) {
    add(
        new OracleViolation(
            oracle.name(), /* blocksRelease= */ false, engine.clock().elapsed(), message));
  }

  private void add(OracleViolation violation) {
    if (all.stream().filter(violation::isSameKindAs).count() < MAX_PER_KIND) {
      engine.addTrace("oracle", violation.oracle(), violation.message());
      all.add(violation);
    }
  }

  public List<OracleViolation> all() {
    return List.copyOf(all);
  }
}
