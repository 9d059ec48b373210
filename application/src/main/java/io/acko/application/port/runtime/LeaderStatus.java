package io.acko.application.port.runtime;

import io.acko.domain.api.Provisional;

/** Reports whether this operator replica is the leader and may write. */
@Provisional
public interface LeaderStatus {

  /**
   * Returns whether this replica has renewed the Lease so recently that no other replica can hold
   * the Lease. The time is measured with a monotonic clock. Call this before every write, because
   * the process may have been suspended.
   */
  boolean isLeader();
}
