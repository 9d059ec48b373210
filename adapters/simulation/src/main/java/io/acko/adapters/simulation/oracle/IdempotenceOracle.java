package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.kubernetes.FaultInjectingApi;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.WriteResponse;

/** Checks that an idle cluster causes no writes, events or status updates. */
public final class IdempotenceOracle implements Oracle {
  private final OracleViolations violations;
  private boolean setIdle;

  public IdempotenceOracle(OracleViolations violations) {
    this.violations = violations;
  }

  /** Starts or ends the idle period. */
  public void setIdle(boolean now) {
    setIdle = now;
  }

  @Override
  public void onResponse(FaultInjectingApi.Verb verb, ObjectKey key, WriteResponse response) {
    if (setIdle) {
      violations.reportNonBlocking(this, verb + " of " + key + " although nothing changed");
    }
  }
}
