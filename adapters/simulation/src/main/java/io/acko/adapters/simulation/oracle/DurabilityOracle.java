package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.aerospike.client.AcknowledgedWrites.AuditResult;
import io.acko.adapters.simulation.aerospike.client.SimulatedClient;
import java.util.List;

/** Checks that every acknowledged write is readable at the end of a run. */
public final class DurabilityOracle implements Oracle {
  private final SimulatedClient client;
  private final OracleViolations violations;

  public DurabilityOracle(SimulatedClient client, OracleViolations violations) {
    this.client = client;
    this.violations = violations;
  }

  /** Reads back all acknowledged records. */
  public void requireAll() {
    List<AuditResult> missing =
        client.audit().stream().filter(result -> !(result instanceof AuditResult.Kept)).toList();
    if (!missing.isEmpty()) {
      violations.reportBlocking(
          this,
          missing.size()
              + " of "
              + client.acknowledged()
              + " records lost, for example "
              + missing.getFirst());
    }
    if (client.acknowledged() == 0) {
      violations.reportBlocking(this, "no write was acknowledged, so the run proves nothing");
    }
  }
}
