package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.operator.OperatorListener;
import io.acko.domain.spec.ClusterKey;

/** Tracks whether the current write is a delayed write from a former leader. */
public final class DelayedWriteDetector implements OperatorListener {

  private boolean underWay;

  boolean isUnderWay() {
    return underWay;
  }

  @Override
  public void lateWriteBegan(ClusterKey key) {
    underWay = true;
  }

  @Override
  public void lateWriteEnded(ClusterKey key) {
    underWay = false;
  }
}
