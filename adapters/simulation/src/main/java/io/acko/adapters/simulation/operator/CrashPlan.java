package io.acko.adapters.simulation.operator;

/** Decides at which write the operator crashes. Writes are numbered across restarts. */
public interface CrashPlan {
  CrashPlan NEVER = _ -> CrashPoint.NOT_NOW;

  CrashPoint at(long write);

  /** Crashes once, at the n-th write. */
  static CrashPlan once(long write, CrashPoint moment) {
    return now -> now == write ? moment : CrashPoint.NOT_NOW;
  }

  /** The point within a write at which the crash happens. */
  enum CrashPoint {
    NOT_NOW,
    /** Before the write is sent. */
    BEFORE,
    /** After the write took effect, but before the response arrives. */
    AFTER
  }
}
