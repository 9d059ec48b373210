package io.acko.application.port.runtime;

/** Reports whether this operator replica is the leader and may write. */
public interface LeaderStatus {

  /**
   * Returns whether the Lease was renewed so recently, by a monotonic clock, that no other replica
   * can hold it. Call this before every write, because the process may have been suspended.
   */
  boolean isLeader();
}
