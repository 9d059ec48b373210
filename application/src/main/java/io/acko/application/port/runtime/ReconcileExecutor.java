package io.acko.application.port.runtime;

import io.acko.domain.spec.ClusterKey;
import java.time.Instant;

/** Runs reconciles and timers for the work queue. */
public interface ReconcileExecutor {

  /** Runs a reconcile asynchronously. Reconciles of different clusters run in parallel. */
  void start(ClusterKey key, Runnable reconcile);

  /** Returns whether another reconcile would only wait for a resource that all clusters share. */
  default boolean isSaturated() {
    return false;
  }

  /** Runs a poll of a cluster's Aerospike nodes, by default like a reconcile. */
  default void poll(ClusterKey key, Runnable poll) {
    start(key, poll);
  }

  /** Calls {@code wake} at or soon after {@code at}; a later call replaces an earlier one. */
  void wakeAt(Instant at, Runnable wake);
}
