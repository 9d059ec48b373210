package io.acko.application.port.runtime;

import io.acko.domain.api.Provisional;
import io.acko.domain.spec.ClusterKey;
import java.time.Duration;
import java.time.Instant;

/** Runs reconciles and timers for the work queue. */
@Provisional
public interface ReconcileExecutor {

  /** Runs a reconcile asynchronously. Reconciles of different clusters run in parallel. */
  void start(ClusterKey key, Runnable reconcile);

  /**
   * Returns whether starting another reconcile is pointless now, because it would only wait for a
   * shared resource such as the CPU.
   */
  default boolean isSaturated() {
    return false;
  }

  /**
   * Runs a poll of a cluster's Aerospike nodes. By default, the poll is started in the same way as
   * a reconcile.
   */
  default void poll(ClusterKey key, Runnable poll) {
    start(key, poll);
  }

  /** Calls {@code wake} at or soon after {@code at}; a later call replaces an earlier one. */
  void wakeAt(Instant at, Runnable wake);

  /**
   * A snapshot of the work queue.
   *
   * @param clusters the number of known clusters
   * @param waiting the number of reconciles that are due but not started
   * @param running the number of running reconciles
   * @param overdue the longest wait of a due reconcile, or zero
   * @param longest the age of the oldest running reconcile, or zero
   */
  record WorkQueueState(
      int clusters, int waiting, int running, Duration overdue, Duration longest) {}
}
