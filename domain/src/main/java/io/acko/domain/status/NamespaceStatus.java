package io.acko.domain.status;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The usage of an Aerospike namespace on its fullest node.
 *
 * @param usedPercent the used storage. Small changes are ignored, so that client load causes no
 *     status writes
 * @param limitPercent the usage at which writes stop
 * @param totalBytes the size of the storage on that node
 * @param stopWrites why writes are rejected
 * @param stopWritesPods the pods that reject writes
 * @param fullSets the sets that have reached their quota
 * @param warning why writes may soon be rejected
 * @param records the number of records in the whole cluster, not counting replicas. Small changes
 *     may be ignored
 * @param migratingPartitions what all nodes together have left to send or receive
 * @param deletesAfterCrash what the crash of a pod would do to the deleted records now, as the end
 *     of a sentence about them; empty if the namespace has no data files or devices
 */
public record NamespaceStatus(
    int usedPercent,
    int limitPercent,
    long totalBytes,
    Optional<Reason> stopWrites,
    List<String> stopWritesPods,
    List<String> fullSets,
    Optional<Reason> warning,
    long records,
    long migratingPartitions,
    DiskPeak diskPeak,
    Optional<String> deletesAfterCrash) {

  /**
   * The highest disk usage seen so far; small increases are ignored. A starting server can load
   * deleted records that are still on its disk, and the operator estimates their size from these
   * peaks.
   *
   * @param copyBytes the peak disk space of the whole namespace, counting one replica of each
   *     record. It is measured only while the cluster is stable
   * @param nodeBytes the peak disk space on a single Aerospike node, also during migrations
   * @param usedBytes the peak size of the records that are not deleted, counting one replica of
   *     each. If no server reports a delete, truncation or record eviction, this is the current
   *     size instead
   * @param largeTruncation whether a truncation has removed many records. A truncation from before
   *     the first observation counts as large. The answer is stored, because new records raise the
   *     usage again, and the size of the truncation is then no longer visible
   */
  public record DiskPeak(long copyBytes, long nodeBytes, long usedBytes, boolean largeTruncation) {
    public static final DiskPeak NONE = new DiskPeak(0, 0, 0, /* largeTruncation= */ false);

    /**
     * Estimates the most bytes that a starting node can load from its disk. The result is the
     * smaller of two limits:
     *
     * <ul>
     *   <li>The node's share of {@code copyBytes}, because the node skips partitions that it no
     *       longer owns.
     *   <li>{@code nodeBytes}, because partitions that migrated to the node came without their
     *       deleted records.
     * </ul>
     *
     * @param share the fraction of all partitions that the node holds
     */
    public double loadableBytes(double share) {
      return Math.min(copyBytes * share, (double) nodeBytes);
    }
  }

  public NamespaceStatus {
    stopWritesPods = List.copyOf(stopWritesPods);
    fullSets = List.copyOf(fullSets);
  }

  /** Returns a copy with the counts of the whole cluster. */
  public NamespaceStatus withCounts(long allRecords, long migrating, DiskPeak peak) {
    return new NamespaceStatus(
        usedPercent,
        limitPercent,
        totalBytes,
        stopWrites,
        stopWritesPods,
        fullSets,
        warning,
        allRecords,
        migrating,
        peak,
        deletesAfterCrash);
  }

  public NamespaceStatus withDeletesAfterCrash(Optional<String> outlook) {
    return new NamespaceStatus(
        usedPercent,
        limitPercent,
        totalBytes,
        stopWrites,
        stopWritesPods,
        fullSets,
        warning,
        records,
        migratingPartitions,
        diskPeak,
        outlook);
  }

  /** Describes {@link #deletesAfterCrash} in one line. */
  public Optional<String> deletesSummary() {
    return deletesAfterCrash.map(outlook -> "if a pod crashed now, deleted records " + outlook);
  }

  /** Describes the usage in one line. */
  public String summary() {
    String count =
        records == 0
            ? "no records counted yet (new ones show within a minute)"
            : String.format(
                Locale.ROOT, "%,d record%s when last counted", records, records == 1 ? "" : "s");
    return String.format(
            Locale.ROOT,
            "%s, %d%% of %d MiB used, limit %d%%",
            count,
            usedPercent,
            totalBytes >> 20,
            limitPercent)
        + (migratingPartitions > 0 ? ", " + migratingPartitions + " partitions to migrate" : "")
        + stopWrites
            .map(cause -> ", stop-writes: " + cause.text())
            .or(() -> warning.map(one -> ", " + one.text()))
            .orElse("");
  }
}
