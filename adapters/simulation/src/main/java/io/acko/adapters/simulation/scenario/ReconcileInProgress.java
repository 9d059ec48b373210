package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.operator.OperatorListener;
import io.acko.adapters.simulation.operator.SimulatedOperator;
import io.acko.application.reconcile.ReconcileRunResult;
import io.acko.domain.spec.ClusterKey;

/**
 * Tracks whether a reconcile is running. A running reconcile cannot account for faults injected
 * meanwhile.
 */
final class ReconcileInProgress implements OperatorListener {
  private final SimulatedOperator operator;
  private boolean deciding;

  ReconcileInProgress(SimulatedOperator operator) {
    this.operator = operator;
    operator.addListener(this);
  }

  boolean isActive() {
    return deciding || operator.hasDelayedWrites();
  }

  @Override
  public void onReconcileStart(ClusterKey key) {
    deciding = true;
  }

  @Override
  public void onReconcileEnd(ClusterKey key, ReconcileRunResult end) {
    deciding = false;
  }

  @Override
  public void onCrash() {
    deciding = false;
  }
}
