package io.acko.adapters.simulation.aerospike.data;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * One namespace on one Aerospike node: its partition replicas, counters and partition map.
 *
 * <p>The namespace has two kinds of records. The records that simulated clients write are stored
 * one by one, in {@code copies}. The <em>bulk</em> records only fill the namespace, and there can
 * be millions of them. They are not stored, but only counted in {@code bulk}. Totals such as {@link
 * #objects} and {@link #evicted()} include both kinds.
 */
public final class NodeNamespace {
  private final MigrationNode node;
  private final String namespace;
  private final PartitionReplica[] copies;
  private final MigrationCounters counters = new MigrationCounters();
  private final RequestRates workload = new RequestRates();
  private final BulkShare bulk = new BulkShare(this);
  private @Nullable PartitionTable partitionTable;
  private long deletes;
  private long writes;
  private long writeErrors;
  private long writeTimeouts;
  private long deleteTimeouts;
  private long deleteTimedOutAt = Long.MIN_VALUE;
  private long expired;
  private long evicted;
  private long nonExpirable;
  private long overwritten;
  private Optional<TtlHistogram> ttlHistogram = Optional.empty();

  /**
   * The truncation marks that this process has received, by set name. A mark is a time, and older
   * records count as truncated. The empty name stands for the whole namespace. Community Edition
   * ignores the marks that it finds in its system metadata at startup.
   */
  private final TreeMap<String, Long> truncationMarks = new TreeMap<>();

  private NodeNamespace(MigrationNode holder, String namespace, PartitionReplica[] copies) {
    this.node = holder;
    this.namespace = namespace;
    this.copies = copies;
  }

  public static NodeNamespace empty(MigrationNode holder, String namespace, int partitions) {
    PartitionReplica[] copies = new PartitionReplica[partitions];
    Arrays.setAll(copies, _ -> new PartitionReplica());
    return new NodeNamespace(holder, namespace, copies);
  }

  /**
   * Loads the data of a previous process, including deleted and truncated records, because every
   * start of Community Edition is a cold start. The loaded replicas are marked as possibly
   * incomplete.
   *
   * @param left the data that the previous process left
   * @param evictionCutoff records that expire by this time are skipped, whenever they were written
   */
  public static NodeNamespace reloaded(
      MigrationNode holder, NodeNamespace left, long evictionCutoff) {
    NodeNamespace nodeNamespace = new NodeNamespace(holder, left.namespace, left.copies);
    nodeNamespace.overwritten = left.overwritten;
    nodeNamespace.markIncomplete();
    Arrays.stream(left.copies).forEach(PartitionReplica::coldStart);
    nodeNamespace.removeExpiringBy(evictionCutoff);
    nodeNamespace.bulk.coldStart(left.bulk, evictionCutoff);
    return nodeNamespace;
  }

  public MigrationNode node() {
    return node;
  }

  public String namespace() {
    return namespace;
  }

  public MigrationCounters counters() {
    return counters;
  }

  /** Returns the client requests served as acting master. */
  public RequestRates workload() {
    return workload;
  }

  /** Returns the number of client deletes served as acting master since the process started. */
  public long deletes() {
    return deletes;
  }

  /** Returns the number of local copies that have expired since the process started. */
  public long expired() {
    return expired;
  }

  /** Returns the number of local copies that were evicted since the process started. */
  public long evicted() {
    return evicted + bulk.evicted();
  }

  /** Returns the result of the last {@link #countNonExpirable}; 0 if it has not run yet. */
  public long nonExpirable() {
    return nonExpirable;
  }

  /** Counts the local records without a TTL, as the server's namespace supervisor (nsup) does. */
  public void countNonExpirable() {
    nonExpirable = withoutTtl();
  }

  /** Returns the last TTL histogram; empty if none was built. */
  public Optional<TtlHistogram> ttlHistogram() {
    return ttlHistogram;
  }

  /** Returns whether the histogram's count of records without a TTL is accurate to within 1%. */
  public boolean hasCurrentTtlHistogram() {
    long records = withoutTtl();
    return ttlHistogram.isPresent()
        && Math.abs(ttlHistogram.get().withoutTtl() - records) * 100 <= records;
  }

  /** Builds the TTL histogram, unless the namespace is empty (server 8.1.2). */
  public void buildTtlHistogram() {
    long records =
        bulk.records() + Arrays.stream(copies).flatMap(PartitionReplica::records).count();
    if (records > 0) {
      long permanent = withoutTtl();
      ttlHistogram = Optional.of(new TtlHistogram(permanent, records - permanent));
    }
  }

  private long withoutTtl() {
    return bulk.withoutTtl()
        + Arrays.stream(copies)
            .flatMap(PartitionReplica::records)
            .filter(record -> record.expiresAt() == StoredRecord.NEVER)
            .count();
  }

  /** Marks the node's current records as fragmented, as they would be after many random updates. */
  public void fragment() {
    overwritten = objects().all();
  }

  /**
   * Returns how many records count as overwritten by updates. Updates leave gaps in the storage
   * blocks, so the model treats the blocks of these records as fragmented.
   *
   * <p>The result is the node's record count at the last {@link #fragment}, even if a cold start
   * has happened since. It is an upper limit, because the node may have fewer records now. The
   * model assumes that any further records arrived by migration, fill new blocks, and leave the
   * node first.
   */
  public long overwritten() {
    return overwritten;
  }

  /** Returns this node's part of the records that are only counted, and not stored. */
  public BulkShare bulk() {
    return bulk;
  }

  /** Removes the records whose TTL has ended at this time, in milliseconds. */
  public void expire(long now) {
    expired += removeExpiringBy(now);
  }

  /** Removes the records whose TTL would end by this time, in milliseconds. */
  public void evict(long time) {
    evicted += removeExpiringBy(time);
    bulk.evict(time);
  }

  private int removeExpiringBy(long time) {
    return Arrays.stream(copies)
        .mapToInt(copy -> copy.removeIf(record -> record.expiresAt() <= time))
        .sum();
  }

  /** Returns the expiration times of the records that have a TTL, in ascending order. */
  public List<Long> expirationTimes() {
    return Arrays.stream(copies)
        .flatMap(PartitionReplica::records)
        .map(StoredRecord::expiresAt)
        .filter(time -> time != StoredRecord.NEVER)
        .sorted()
        .toList();
  }

  /** Returns the client writes that this master has accepted since the process started. */
  public long writes() {
    return writes;
  }

  /** Returns the client writes that this master has rejected since the process started. */
  public long writeErrors() {
    return writeErrors;
  }

  /** Returns the client writes that a replica has not acknowledged since the process started. */
  public long writeTimeouts() {
    return writeTimeouts;
  }

  void countWriteTimeout() {
    writeTimeouts++;
  }

  /** Returns the deletes that a replica has not acknowledged since the process started. */
  public long deleteTimeouts() {
    return deleteTimeouts;
  }

  /** Returns whether such a delete was at or after this time, in milliseconds. */
  public boolean hasDeleteTimeoutSince(long time) {
    return deleteTimedOutAt >= time;
  }

  void countDeleteTimeout(long now) {
    deleteTimeouts++;
    deleteTimedOutAt = now;
  }

  void countWrite() {
    writes++;
  }

  void countWriteError() {
    writeErrors++;
  }

  void countDelete() {
    deletes++;
  }

  /**
   * Removes the records of a set that are older than the mark, and rejects them from now on.
   *
   * @param set empty for the whole namespace
   * @param mark milliseconds since {@link SystemMetadata#EPOCH}; 0 removes the mark
   */
  public void truncate(String set, long mark) {
    truncationMarks.put(set, mark);
    if (set.isEmpty() && mark > 0) {
      bulk.truncate();
    }
    for (PartitionReplica copy : copies) {
      copy.removeIf(this::isTruncated);
    }
  }

  /**
   * Returns the truncation mark of a set, or 0 if there is none.
   *
   * @param set the name of the set; empty for the mark of the whole namespace
   */
  public long truncationMark(String set) {
    return truncationMarks.getOrDefault(set, 0L);
  }

  boolean isTruncated(StoredRecord record) {
    long mark = Math.max(truncationMark(""), truncationMark(record.set()));
    return mark > 0 && record.at() - SystemMetadata.EPOCH.toEpochMilli() < mark;
  }

  /** Returns the record count per set, including replicas. */
  public SortedMap<String, Integer> sets() {
    TreeMap<String, Integer> sizes = new TreeMap<>();
    truncationMarks.tailMap("", false).keySet().forEach(set -> sizes.put(set, 0));
    for (PartitionReplica copy : copies) {
      copy.countSets(sizes);
    }
    return sizes;
  }

  public int partitions() {
    return copies.length;
  }

  /**
   * Returns the partition map; null before the first rebalance and after {@link #dropPartitionMap}.
   */
  public @Nullable PartitionTable partitionTable() {
    return partitionTable;
  }

  PartitionReplica copy(int partition) {
    return copies[partition];
  }

  /** Returns the local copy of a record without a set, whether or not this node owns it. */
  public Optional<StoredRecord> record(String key) {
    return record("", key);
  }

  /** Returns the local copy of a record, whether or not this node owns it. */
  public Optional<StoredRecord> record(String set, String key) {
    return copies[Digest160.partition(set, key) % copies.length].get(DataPath.name(set, key));
  }

  /** Returns the records of the local replica, without the bulk records. */
  public int records(int partition) {
    return copies[partition].size();
  }

  /** Returns the printed partition version, or zeros if there is no replica. */
  public String version(int partition) {
    PartitionVersion version = copies[partition].version();
    return version == null ? "0.0.---" : version.toString();
  }

  /** Switches to the partition map of a new rebalance. */
  void settle(PartitionTable next) {
    partitionTable = next;
    bulk.assign(next);
  }

  /** Discards the partition map when the node has been outside any cluster for a long time. */
  public void dropPartitionMap() {
    partitionTable = null;
    markIncomplete();
  }

  /** Drops the writes after {@code time}, which a killed process had not flushed. */
  public void loseAfter(long time) {
    for (PartitionReplica copy : copies) {
      copy.loseAfter(time);
    }
  }

  /** Returns the record counts by role. */
  public Objects objects() {
    int master = Math.toIntExact(bulk.masters());
    int replica = Math.toIntExact(bulk.records()) - master;
    int other = 0;
    for (int i = 0; i < copies.length; i++) {
      int size = copies[i].size();
      Partition partition =
          size == 0 || partitionTable == null ? null : partitionTable.partition(i);
      if (partition == null) {
        other += size;
      } else if (partition.working() == this) {
        master += size;
      } else if (partition.isReplica(this)) {
        replica += size;
      } else {
        other += size;
      }
    }
    return new Objects(master, replica, other);
  }

  private void markIncomplete() {
    for (PartitionReplica copy : copies) {
      PartitionVersion version = copy.version();
      if (version != null) {
        copy.version(version.asIncomplete());
      }
    }
  }

  /** The counts of master, replica and non-replica records. */
  public record Objects(int master, int replica, int other) {
    /** Returns the total. */
    public int all() {
      return master + replica + other;
    }
  }
}
