package io.acko.application.port.runtime;

import io.acko.domain.api.Provisional;

/** Reports whether this operator replica is the leader and may write. */
@Provisional
public interface LeaderStatus {

  /**
   * Returns whether the Lease was renewed so recently, by a monotonic clock, that no other replica
   * can hold it. Call this before every write, because the process may have been suspended.
   */
  boolean isLeader();
}
