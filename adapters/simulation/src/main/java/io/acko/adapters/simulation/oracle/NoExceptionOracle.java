package io.acko.adapters.simulation.oracle;

import io.acko.application.reconcile.ReconcileRunResult;
import io.acko.domain.spec.ClusterKey;

/** Checks that no reconcile ends with an unexpected exception. */
public final class NoExceptionOracle implements Oracle {
  private final OracleViolations violations;

  public NoExceptionOracle(OracleViolations violations) {
    this.violations = violations;
  }

  @Override
  public void onReconcileEnd(ClusterKey key, ReconcileRunResult end) {
    if (end.report().isInternalError()) {
      violations.reportBlocking(this, key + ": " + end.report().earlyEndReason());
    }
  }
}
