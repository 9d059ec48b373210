package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.aerospike.client.AcknowledgedWrites.Verdict;
import io.acko.adapters.simulation.aerospike.client.SimulatedClient;
import java.util.List;

/** Every acknowledged write is found once all is quiet. */
public final class DurabilityOracle implements Oracle {
  private final SimulatedClient client;
  private final OracleViolations findings;

  public DurabilityOracle(SimulatedClient client, OracleViolations findings) {
    this.client = client;
    this.findings = findings;
  }

  /** Reads everything back. */
  public void requireAll() {
    List<Verdict> missing =
        client.audit().stream().filter(verdict -> !(verdict instanceof Verdict.Kept)).toList();
    if (!missing.isEmpty()) {
      findings.report(
          this,
          missing.size() + " of " + client.acknowledged() + " lost, as " + missing.getFirst());
    }
    if (client.acknowledged() == 0) {
      findings.report(this, "nothing was ever acknowledged, so that nothing is shown");
    }
  }
}
