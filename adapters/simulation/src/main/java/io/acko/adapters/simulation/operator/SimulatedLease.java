package io.acko.adapters.simulation.operator;

import io.acko.application.port.runtime.LeaderStatus;

/** The leader lease, controlled by the scenario. */
public final class SimulatedLease implements LeaderStatus {
  private boolean held = true;

  /** Grants or revokes the lease. */
  public void setHeld(boolean now) {
    held = now;
  }

  @Override
  public boolean isLeader() {
    return held;
  }
}
