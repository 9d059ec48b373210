package io.acko.bootstrap.bench;

import java.time.Duration;
import java.util.List;

/** Everything that was measured. */
record Figures(Start start, List<Job> jobs, List<Fleet> fleets) {
  Figures {
    jobs = List.copyOf(jobs);
    fleets = List.copyOf(fleets);
  }

  /**
   * From the start of the process.
   *
   * @param firstPass until it leads, has listed everything and begins to reconcile
   * @param firstStatus until that pass has created a cluster and its status is seen
   */
  record Start(Duration firstPass, Duration firstStatus) {}
}
