package io.acko.domain.status;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * The usage of an Aerospike namespace on its fullest node.
 *
 * @param usedPercent follows the server in steps, so that client load causes no status writes
 * @param limitPercent the usage at which writes stop
 * @param totalBytes the size of the storage on that node
 * @param stopWrites why writes are rejected
 * @param stopWritesPods the pods that reject writes
 * @param fullSets the sets that have reached their quota
 * @param warning why writes may soon be rejected
 * @param records the records of the whole cluster without their replicas; follows the servers in
 *     steps
 * @param migratingPartitions what all nodes together have left to send or receive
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
    DiskPeak diskPeak) {

  /**
   * The most disk that the records have occupied, in steps. The estimate of the deleted records
   * that a cold start loads is based on it.
   *
   * @param copyBytes by one copy of all records, in a stable cluster
   * @param nodeBytes on one node, at any time
   * @param usedBytes the largest size of one copy of the live records, since the last time that no
   *     server reported a removal
   * @param largeTruncation whether a truncation was large, or happened before the first
   *     observation. It is remembered because new records later hide the fall of the usage
   */
  public record DiskPeak(long copyBytes, long nodeBytes, long usedBytes, boolean largeTruncation) {
    public static final DiskPeak NONE = new DiskPeak(0, 0, 0, false);

    /**
     * Estimates the most that a cold start can load on a node with this share of one copy. It skips
     * the partitions that the node has given away, and those that it has received came without
     * their dead records.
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
        peak);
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
