package io.acko.adapters.testkit.bench;

import java.time.Duration;
import java.util.List;

/** The results of a benchmark. */
public record Figures(Start start, List<Job> jobs, List<Fleet> fleets) {
  public Figures {
    jobs = List.copyOf(jobs);
    fleets = List.copyOf(fleets);
  }

  /**
   * Startup times, measured from the start of the process.
   *
   * @param firstPass until the first reconcile begins
   * @param firstStatus until its status is visible
   */
  public record Start(Duration firstPass, Duration firstStatus) {}
}
