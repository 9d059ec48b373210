package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.operator.OperatorListener;
import io.acko.adapters.simulation.operator.SimulatedOperator;
import io.acko.application.reconcile.ReconcileRunResult;
import io.acko.domain.spec.ClusterKey;

/**
 * Tracks whether a reconcile is running, so that a fault can be postponed until it ends. A running
 * reconcile acts on what it observed earlier, and cannot react to a new fault.
 */
final class ReconcileInProgress implements OperatorListener {
  private final SimulatedOperator operator;
  private boolean deciding;

  ReconcileInProgress(SimulatedOperator operator) {
    this.operator = operator;
    operator.addListener(this);
  }

  /** Returns whether a reconcile runs, or a paused former leader may still send a write. */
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
