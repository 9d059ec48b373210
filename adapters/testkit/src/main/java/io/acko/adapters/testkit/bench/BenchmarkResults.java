package io.acko.adapters.testkit.bench;

import java.time.Duration;
import java.util.List;

/** The results of a benchmark. */
public record BenchmarkResults(Start start, List<OperationMeasurement> jobs) {
  public BenchmarkResults {
    jobs = List.copyOf(jobs);
  }

  /**
   * Startup times, measured from the start of the process.
   *
   * @param firstReconcile until the first reconcile begins
   * @param firstStatus until its status is visible
   */
  public record Start(Duration firstReconcile, Duration firstStatus) {}
}
