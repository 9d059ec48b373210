package io.acko.adapters.simulation.aerospike.server;

import io.acko.adapters.simulation.aerospike.data.TimerQueue;

/** Schedules the principal's next decision. Events can make the decision later, but not earlier. */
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

  void make(long at) {
    long next = Math.max(at, time.now());
    if (!pending || next > when) {
      pending = true;
      when = next;
      time.at(next, () -> keep(next));
    }
  }

  private void keep(long planned) {
    if (pending && planned == when) {
      pending = false;
      decision.run();
    }
  }
}
