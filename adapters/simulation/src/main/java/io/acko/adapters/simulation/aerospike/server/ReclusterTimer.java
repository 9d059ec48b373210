package io.acko.adapters.simulation.aerospike.server;

import io.acko.adapters.simulation.aerospike.data.TimerQueue;

/**
 * Schedules when the principal (the leading Aerospike node) next decides on the members of its
 * cluster. A pending decision can be postponed, but not moved to an earlier time.
 */
final class ReclusterTimer {
  private final TimerQueue time;
  private final Runnable decision;
  private long when;
  private boolean pending;

  ReclusterTimer(TimerQueue time, Runnable decision) {
    this.time = time;
    this.decision = decision;
  }

  boolean isPending() {
    return pending;
  }

  /**
   * Schedules the decision for a time in milliseconds, unless it is already pending for a later
   * time.
   */
  void make(long at) {
    long next = Math.max(at, time.now());
    if (!pending || next > when) {
      pending = true;
      when = next;
      time.at(next, () -> keep(next));
    }
  }

  /** Runs the decision, unless it has been postponed since this timer was set. */
  private void keep(long planned) {
    if (pending && planned == when) {
      pending = false;
      decision.run();
    }
  }
}
