package io.acko.adapters.simulation.operator;

import io.acko.application.reconcile.PortRequest;
import io.acko.application.reconcile.PortResponse;
import io.acko.application.reconcile.ReconcileRunResult;
import io.acko.domain.spec.ClusterKey;

/** Somebody who sees everything that an operator does. */
public interface OperatorListener {
  /** A pass begins. */
  default void passBegan(ClusterKey key) {}

  /** The world answered a call of a pass. */
  default void answered(ClusterKey key, PortRequest call, PortResponse answer) {}

  /** A pass came to its end. */
  default void passEnded(ClusterKey key, ReconcileRunResult end) {}

  /** A process that was overtaken in its sleep does now what it had decided long ago. */
  default void lateWriteBegan(ClusterKey key) {}

  /** It has done it. */
  default void lateWriteEnded(ClusterKey key) {}

  /** The process died; passes under way never end. */
  default void died() {}

  /** No process of this build is started any more. */
  default void upgradedFrom(String version) {}
}
