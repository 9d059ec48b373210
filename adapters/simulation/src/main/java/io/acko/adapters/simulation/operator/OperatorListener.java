package io.acko.adapters.simulation.operator;

import io.acko.application.reconcile.IoRequest;
import io.acko.application.reconcile.IoResponse;
import io.acko.application.reconcile.ReconcileRunResult;
import io.acko.domain.spec.ClusterKey;

/** Observes everything that the simulated operator does. */
public interface OperatorListener {
  default void onReconcileStart(ClusterKey key) {}

  /** Called when a port request has been executed. */
  default void onResponse(ClusterKey key, IoRequest call, IoResponse response) {}

  default void onReconcileEnd(ClusterKey key, ReconcileRunResult end) {}

  /** Called before a paused former leader sends a pending write. */
  default void onDelayedWriteStart(ClusterKey key) {}

  default void onDelayedWriteEnd(ClusterKey key) {}

  /** Called when the process dies. Running reconciles do not finish. */
  default void onCrash() {}

  /** Called when the given operator version is replaced. */
  default void upgradedFrom(String version) {}
}
