package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.engine.World;
import java.util.ArrayList;
import java.util.List;

/**
 * Collects what the oracles of one run find: of each as much as shows what it is about, so that one
 * that finds something every second silences no other.
 */
public final class OracleViolations {
  private static final int ENOUGH = 5;

  private final World world;
  private final List<OracleViolation> all = new ArrayList<>();

  public OracleViolations(World world) {
    this.world = world;
  }

  void report(Oracle oracle, String message) {
    if (all.stream().filter(one -> one.oracle().equals(oracle.name())).count() < ENOUGH) {
      world.note("oracle", oracle.name(), message);
      all.add(new OracleViolation(oracle.name(), world.clock().elapsed(), message));
    }
  }

  public List<OracleViolation> all() {
    return List.copyOf(all);
  }
}
