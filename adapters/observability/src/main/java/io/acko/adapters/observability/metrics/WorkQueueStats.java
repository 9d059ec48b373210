package io.acko.adapters.observability.metrics;

import java.time.Duration;

/** Statistics of the reconcile queue. Read at every scrape. */
@FunctionalInterface
public interface WorkQueueStats {
  QueueSnapshot snapshot();

  /**
   * A snapshot of the queue.
   *
   * @param clusters the number of managed clusters
   * @param waiting the number of reconciles that are due and have not started
   * @param running the number of running reconciles
   * @param overdue the longest wait of a due reconcile; zero if there is none
   * @param longest the elapsed time of the longest running reconcile; zero if there is none
   */
  record QueueSnapshot(
      int clusters, int waiting, int running, Duration overdue, Duration longest) {}
}
