package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.aerospike.server.Mesh;
import io.acko.adapters.simulation.aerospike.server.MeshListener;
import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.aerospike.server.StorageUsage;

/**
 * Checks that planned changes make no server stop writes or evict records.
 *
 * <p>Only a cluster that is full already may give up its service to get room. The run must
 * therefore start below all limits, and have no faults and no consent to a loss. The copying after
 * a hold that reached the deadline in the spec may stop writes, but not evict.
 */
public final class ServiceRemainsOracle implements Oracle, MeshListener {
  private final Mesh mesh;
  private final TemporarySettingsOracle holds;
  private final OracleViolations violations;

  public ServiceRemainsOracle(
      Mesh mesh, TemporarySettingsOracle holds, OracleViolations violations) {
    this.holds = holds;
    this.mesh = mesh;
    this.violations = violations;
  }

  @Override
  public void full(Server server, StorageUsage usage) {
    if (holds.wasHoldCutShort()) {
      return;
    }
    violations.report(
        this,
        "node %s stops writes at %d%% of its storage and %d%% of its index budget"
            .formatted(server, usage.usedShare(), usage.indexesPercent()));
  }

  @Override
  public void ended() {
    if (mesh.bulk().evicted() > 0) {
      violations.report(this, mesh.bulk().evicted() + " records per partition were evicted");
    }
  }
}
