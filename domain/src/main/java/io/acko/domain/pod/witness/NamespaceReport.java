package io.acko.domain.pod.witness;

import io.acko.domain.aerospike.info.CommitLevel;
import io.acko.domain.aerospike.info.InfoFields;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What one server says about one Aerospike namespace.
 *
 * @param replicas present if every node has the namespace, and each write gets this many replicas
 * @param commitsAll whether no client can get an acknowledgement before a write has all replicas
 * @param hasFreshPartitions whether the last rebalance found no copy of some partition
 * @param mayBeIncomplete whether the server may lack records or writes
 * @param progress a number that changes while migrations advance
 * @param isCrowded whether it is within {@link #MARGIN_PERCENT} of stopping writes or of evicting
 * @param isFull whether it stops writes or evicts records
 */
public record NamespaceReport(
    Optional<Integer> replicas,
    boolean commitsAll,
    boolean hasFreshPartitions,
    boolean mayBeIncomplete,
    long progress,
    boolean migrates,
    boolean isCrowded,
    boolean isFull) {

  /**
   * A pod stops waiting for the proof if another server comes this close, in percentage points, to
   * a limit at which it stops writes or evicts records.
   */
  public static final int MARGIN_PERCENT = 1;

  private static final String SENDING = "migrate_tx_partitions_remaining";
  private static final String RECEIVING = "migrate_rx_partitions_remaining";
  private static final String SENT = "migrate_records_transmitted";
  private static final String FRESH = "migrate_fresh_partitions";
  private static final String NODES = "ns_cluster_size";
  private static final String EFFECTIVE_FACTOR = "effective_replication_factor";
  private static final String FACTOR = "replication-factor";
  private static final String USED = "data_used_pct";
  private static final String STOP_AT = "storage-engine.stop-writes-used-pct";
  private static final String EVICT_AT = "storage-engine.evict-used-pct";
  private static final String MEMORY_LIMIT = "stop-writes-sys-memory-pct";

  /**
   * The responses about one namespace.
   *
   * @param fields the response to {@code namespace/NAME}
   * @param mayHaveMissedWrites what {@link MissedWrites#cannotBeRuledOut} says about its sets
   */
  public record Responses(InfoFields fields, boolean mayHaveMissedWrites) {
    boolean isComplete() {
      return Numbers.areIn(fields, NODES, EFFECTIVE_FACTOR, FACTOR, FRESH, SENDING, RECEIVING, SENT)
          && Numbers.areIn(fields, USED, STOP_AT, EVICT_AT, MEMORY_LIMIT);
    }
  }

  static NamespaceReport of(Responses responses, int clusterSize, long freeMemoryPercent) {
    InfoFields fields = responses.fields();
    long remaining = Numbers.get(fields, SENDING) + Numbers.get(fields, RECEIVING);
    long used = Numbers.get(fields, USED);
    return new NamespaceReport(
        replicas(fields, clusterSize),
        commitsAll(fields),
        Numbers.get(fields, FRESH) > 0,
        responses.mayHaveMissedWrites()
            || hasSkippedRecords(fields)
            || MissedWrites.hasReadErrors(fields)
            || !isStored(fields),
        Numbers.get(fields, SENT) - remaining,
        remaining > 0,
        isNear(used, Numbers.get(fields, STOP_AT))
            || isNear(used, Numbers.get(fields, EVICT_AT))
            || isNear(100 - freeMemoryPercent, Numbers.get(fields, MEMORY_LIMIT)),
        !fields.bool("stop_writes").is(false) || !fields.bool("hwm_breached").is(false));
  }

  static boolean commitsAll(InfoFields fields) {
    return fields.text(CommitLevel.SETTING).is(CommitLevel.ALL);
  }

  private static Optional<Integer> replicas(InfoFields fields, int clusterSize) {
    long factor = Numbers.get(fields, EFFECTIVE_FACTOR);
    boolean isCertain =
        Numbers.get(fields, NODES) == clusterSize
            && factor == Numbers.get(fields, FACTOR)
            && factor >= 2
            && !fields.text(CommitLevel.SETTING).is(CommitLevel.MASTER);
    return isCertain ? Optional.of((int) factor) : Optional.empty();
  }

  /** With {@code migrate-skip-unreadable}, migrations end although records were not copied. */
  public static boolean hasSkippedRecords(InfoFields fields) {
    return fields.count("migrate_records_unreadable").known().orElse(0L) > 0;
  }

  /** Only a pod that stores the namespace marks its missed writes. */
  private static boolean isStored(InfoFields fields) {
    return Stream.of("storage-engine.file[0]", "storage-engine.device[0]")
        .anyMatch(key -> !fields.values(key).isEmpty());
  }

  /** A limit of 0 is switched off. */
  private static boolean isNear(long percent, long limit) {
    return limit > 0 && percent + MARGIN_PERCENT >= limit;
  }
}
