package io.acko.adapters.testkit.bench;

import java.time.Duration;
import java.util.List;

/** Everything that was measured. */
public record Figures(Start start, List<Job> jobs, List<Fleet> fleets) {
  public Figures {
    jobs = List.copyOf(jobs);
    fleets = List.copyOf(fleets);
  }

  /**
   * From the start of the process.
   *
   * @param firstPass until it leads, has listed everything and begins to reconcile
   * @param firstStatus until that pass has created a cluster and its status is seen
   */
  public record Start(Duration firstPass, Duration firstStatus) {}
}
