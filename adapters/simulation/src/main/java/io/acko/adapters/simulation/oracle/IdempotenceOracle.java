package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.kubernetes.FaultInjectingApi;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.WriteResponse;

/**
 * Checks that an idle cluster causes no writes, events or status updates.
 */
public final class IdempotenceOracle implements Oracle {
  private final OracleViolations findings;
  private boolean quiet;

  public IdempotenceOracle(OracleViolations findings) {
    this.findings = findings;
  }

  /**
   * Starts or ends the idle period.
   */
  public void quiet(boolean now) {
    quiet = now;
  }

  @Override
  public void called(FaultInjectingApi.Verb verb, ObjectKey key, WriteResponse answer) {
    if (quiet) {
      findings.report(this, verb + " of " + key + " although nothing changed");
    }
  }
}
