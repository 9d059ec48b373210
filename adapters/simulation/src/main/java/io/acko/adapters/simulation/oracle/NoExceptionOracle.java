package io.acko.adapters.simulation.oracle;

import io.acko.application.reconcile.ReconcileRunResult;
import io.acko.domain.spec.ClusterKey;

/**
 * Checks that no reconcile ends with an unexpected exception.
 */
public final class NoExceptionOracle implements Oracle {
  private final OracleViolations findings;

  public NoExceptionOracle(OracleViolations findings) {
    this.findings = findings;
  }

  @Override
  public void passEnded(ClusterKey key, ReconcileRunResult end) {
    String remark = end.finish().report().remark();
    if (remark.startsWith("mistake")) {
      findings.report(this, key + ": " + remark);
    }
  }
}
