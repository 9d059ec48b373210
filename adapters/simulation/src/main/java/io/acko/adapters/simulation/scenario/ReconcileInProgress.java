package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.operator.OperatorListener;
import io.acko.adapters.simulation.operator.SimulatedOperator;
import io.acko.application.reconcile.ReconcileRunResult;
import io.acko.domain.spec.ClusterKey;

/** Tracks whether a reconcile is running. It cannot account for faults injected meanwhile. */
final class ReconcileInProgress implements OperatorListener {
  private final SimulatedOperator operator;
  private boolean deciding;

  ReconcileInProgress(SimulatedOperator operator) {
    this.operator = operator;
    operator.watch(this);
  }

  boolean holds() {
    return deciding || operator.mayWriteLate();
  }

  @Override
  public void passBegan(ClusterKey key) {
    deciding = true;
  }

  @Override
  public void passEnded(ClusterKey key, ReconcileRunResult end) {
    deciding = false;
  }

  @Override
  public void died() {
    deciding = false;
  }
}
