package io.acko.adapters.simulation.operator;

/** Decides at which write the operator crashes. Writes are numbered across restarts. */
public interface CrashPlan {
  CrashPlan NEVER = _ -> Moment.NOT_NOW;

  Moment at(long write);

  /** Crashes once, at the n-th write. */
  static CrashPlan once(long write, Moment moment) {
    return now -> now == write ? moment : Moment.NOT_NOW;
  }

  /** The point within a write at which the crash happens. */
  enum Moment {
    NOT_NOW,
    /** Before the write is sent. */
    BEFORE,
    /** After the write took effect, but before the response arrives. */
    AFTER
  }
}
