package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.engine.SimulationEngine;
import java.util.ArrayList;
import java.util.List;

/**
 * Collects the violations of one run. Keeps only the first few of each oracle, so that an oracle
 * with many violations does not hide those of the other oracles.
 */
public final class OracleViolations {
  private static final int MAX_PER_ORACLE = 5;

  private final SimulationEngine engine;
  private final List<OracleViolation> all = new ArrayList<>();

  public OracleViolations(SimulationEngine engine) {
    this.engine = engine;
  }

  public void report(Oracle oracle, String message) {
    if (all.stream().filter(one -> one.oracle().equals(oracle.name())).count() < MAX_PER_ORACLE) {
      engine.addTrace("oracle", oracle.name(), message);
      all.add(
          new OracleViolation(
              oracle.name(), oracle.reportsDataLoss(), engine.clock().elapsed(), message));
    }
  }

  public List<OracleViolation> all() {
    return List.copyOf(all);
  }
}
