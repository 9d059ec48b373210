package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.kubernetes.FaultInjectingApi;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.WriteResponse;

/** In the quiet window there are no writes, no events and no changes of status. */
public final class IdempotenceOracle implements Oracle {
  private final OracleViolations findings;
  private boolean quiet;

  public IdempotenceOracle(OracleViolations findings) {
    this.findings = findings;
  }

  /** Nothing changes any more, or something does again. */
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
