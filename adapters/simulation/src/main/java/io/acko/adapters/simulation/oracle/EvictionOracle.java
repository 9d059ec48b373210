package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import java.util.List;

/**
 * Checks that a pod eviction which the PDB allows never removes the last replica of a record. This
 * also applies while the operator does not apply the spec, for example because the cluster is
 * paused or the breaker is open.
 */
public final class EvictionOracle implements Oracle {
  private final LastReplicaOracle replicas;
  private final OracleViolations violations;

  public EvictionOracle(LastReplicaOracle replicas, OracleViolations violations) {
    this.replicas = replicas;
    this.violations = violations;
  }

  @Override
  public void changed(StoreChange change) {
    if (change.by() != StoreWriter.DRAIN
        || !change.isOf(Kinds.POD)
        || change.before().terminating()) {
      return;
    }
    List<String> lost =
        replicas.lastReplicasOn(change.before(), StoreWriter.DRAIN, /* returns= */ true);
    if (!lost.isEmpty()) {
      violations.reportBlocking(
          this,
          change.key()
              + " was evicted with the last replica of "
              + lost.size()
              + " records, for example "
              + lost.getFirst());
    }
  }
}
