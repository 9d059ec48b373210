package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import java.time.Duration;
import java.util.Optional;
import java.util.function.IntPredicate;

/** Checks that the cluster reaches and keeps the desired state once faults and edits stop. */
public final class ConvergenceOracle implements Oracle {
  private final SimulationEngine engine;
  private final ObjectStore store;
  private final OracleViolations violations;
  private IntPredicate isUnsafe = _ -> false;
  private long evaluatedVersion = -1;
  private Optional<String> difference = Optional.of("not evaluated yet");

  public ConvergenceOracle(
      SimulationEngine engine, ObjectStore store, OracleViolations violations) {
    this.engine = engine;
    this.store = store;
    this.violations = violations;
  }

  /**
   * Adds a cause for which the PDB may allow fewer pod evictions than desired.
   *
   * @param cause whether a given number of pod evictions would lose records or stop writes
   */
  public void allowRefusedDrainsWhile(IntPredicate cause) {
    isUnsafe = isUnsafe.or(cause);
  }

  /** Advances time until the desired state is reached. Reports a violation on timeout. */
  public void requireWithin(Duration bound) {
    if (!engine.runUntil(this::isConverged, bound)) {
      violations.reportBlocking(
          this,
          "not stable within "
              + bound
              + ": "
              + difference().orElse("")
              + "; the status says: "
              + store.list(Kinds.CLUSTER).stream()
                  .map(cluster -> cluster.clusterStatus().phaseReason())
                  .toList());
    }
  }

  /** Returns whether the cluster is in the desired state now. */
  public boolean isConverged() {
    return difference().isEmpty();
  }

  /** Reports a violation if the cluster has left the desired state. */
  public void requireStillStable() {
    difference().ifPresent(what -> violations.reportBlocking(this, "did not stay stable: " + what));
  }

  private Optional<String> difference() {
    if (evaluatedVersion != store.version()) {
      evaluatedVersion = store.version();
      difference = evaluate();
    }
    return difference;
  }

  private Optional<String> evaluate() {
    for (StoredObject cluster : store.list(Kinds.CLUSTER)) {
      Optional<String> missing = new ExpectedState(store, cluster).firstDifference(isUnsafe);
      if (missing.isPresent()) {
        return missing;
      }
    }
    return Optional.empty();
  }
}
