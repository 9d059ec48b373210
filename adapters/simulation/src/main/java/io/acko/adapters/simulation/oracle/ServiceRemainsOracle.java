package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.aerospike.server.Mesh;
import io.acko.adapters.simulation.aerospike.server.MeshListener;
import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.aerospike.server.StorageUsage;

/**
 * Checks that planned changes never make a server stop writes or evict records. "Service" means
 * serving clients here, and not a Kubernetes Service.
 *
 * <p>Use this oracle only for a run that starts below all limits, because a cluster that is already
 * full may have to interrupt its service to gain room. The run must also have no faults and no
 * consent to a data loss.
 *
 * <p>The check has one exception. If a hold (a pause of migrations) reaches the deadline in the
 * spec, the migrations that follow may stop writes. They must still not evict records.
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
    violations.reportBlocking(
        this,
        "node %s stops writes at %d%% of its storage and %d%% of its index budget"
            .formatted(server, usage.usedShare(), usage.indexesPercent()));
  }

  @Override
  public void ended() {
    if (mesh.bulk().evicted() > 0) {
      violations.reportBlocking(
          this, mesh.bulk().evicted() + " records per partition were evicted");
    }
  }
}
