package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.operator.OperatorListener;
import io.acko.domain.spec.ClusterKey;

/** Tracks whether the current write is a delayed write from a former leader. */
public final class DelayedWriteDetector implements OperatorListener {

  private boolean underWay;

  boolean isActive() {
    return underWay;
  }

  @Override
  public void onDelayedWriteStart(ClusterKey key) {
    underWay = true;
  }

  @Override
  public void onDelayedWriteEnd(ClusterKey key) {
    underWay = false;
  }
}
