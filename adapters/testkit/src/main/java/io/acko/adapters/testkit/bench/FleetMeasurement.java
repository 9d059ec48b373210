package io.acko.adapters.testkit.bench;

import java.time.Duration;
import java.util.Locale;
import java.util.OptionalLong;

/**
 * The cost of creating and then running many single-node clusters.
 *
 * @param added the number of clusters that {@code creation} added
 * @param idle the cost of a period in which no cluster is changed
 * @param heapBytes the used heap after a full garbage collection
 * @param residentBytes resident memory at the end of the idle period
 * @param reaction the median time from a change of one spec until its status shows the change
 * @param notice the time from a node's last response until the status reports it as unreachable
 * @param restart from the start of a new operator process until it has reconciled every cluster
 */
public record FleetMeasurement(
    int clusters,
    int added,
    OperationMeasurement creation,
    OperationMeasurement idle,
    long heapBytes,
    OptionalLong residentBytes,
    Duration reaction,
    Duration notice,
    OperationMeasurement restart) {
  private static final double MIB = 1024.0 * 1024;

  /** The header of the Markdown table whose rows {@link #row} returns. */
  public static final String HEADER =
      "| Clusters | Added | Create | CPU to create | Writes to create | Idle CPU | Heap after GC | Resident"
          + " | Spec change | Unreachable node | Operator restart |";

  /** Returns the figures as a row of a Markdown table. */
  public String row() {
    return String.format(
        Locale.ROOT,
        "| %d | %d | %s | %s | %d | %.2f %% | %.0f MiB | %.0f MiB | %s | %s | %s |",
        clusters,
        added,
        BenchmarkReport.seconds(creation.took()),
        BenchmarkReport.seconds(creation.cost().cpuTime()),
        creation.cost().writes(),
        100.0 * idle.cost().cpuTime().toNanos() / idle.took().toNanos(),
        heapBytes / MIB,
        residentBytes.orElse(0) / MIB,
        BenchmarkReport.seconds(reaction),
        BenchmarkReport.seconds(notice),
        BenchmarkReport.seconds(restart.took()));
  }
}
