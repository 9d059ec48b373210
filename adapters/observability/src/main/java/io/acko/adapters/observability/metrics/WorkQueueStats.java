package io.acko.adapters.observability.metrics;

import java.time.Duration;

/** How the queue of passes stands; asked at every scrape. */
@FunctionalInterface
public interface WorkQueueStats {
  Standing standing();

  /**
   * The queue at a moment.
   *
   * @param clusters that are looked after
   * @param waiting whose pass is due and has not started
   * @param running whose pass is under way
   * @param overdue how long the one that waits longest has been due; zero when none is
   * @param longest how long the longest pass under way has taken; zero when none is
   */
  record Standing(int clusters, int waiting, int running, Duration overdue, Duration longest) {}
}
