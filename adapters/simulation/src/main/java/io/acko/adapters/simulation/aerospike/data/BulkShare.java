package io.acko.adapters.simulation.aerospike.data;

import java.util.List;
import java.util.Objects;

/**
 * One Aerospike node's part of the {@link BulkRecords}, which are counted but not stored. After a
 * rebalance, the count moves toward its new value as the migrations progress.
 *
 * <p>A dead record is one that was evicted before the simulation began and is still on disk.
 */
public final class BulkShare {
  private final NodeNamespace owner;
  private BulkRecords bulk = BulkRecords.none();
  private long recordsAtRebalance;
  private int partitions;
  private int masterPartitions;
  private int partitionsWithDead;
  private long evictedEarlier;

  /** The dead records per partition that the cold start has loaded and not yet passed on. */
  private long loadedDead;

  BulkShare(NodeNamespace owner) {
    this.owner = owner;
  }

  /**
   * Gives a member of a stable cluster its records immediately, without migrations. This includes
   * the records that an earlier eviction left on disk.
   */
  public void fill(BulkRecords records) {
    bulk = records;
    assign(Objects.requireNonNull(owner.partitionTable(), "not a member"));
    partitionsWithDead = partitions;
    evictedEarlier = dead();
    owner.buildTtlHistogram();
  }

  /** Prepares a starting server, which then receives its part of the records by migrations. */
  public void join(BulkRecords records) {
    bulk = records;
  }

  /** Returns the live records on this node. */
  public long records() {
    PartitionTable table = owner.partitionTable();
    if (table == null || bulk.live() == 0) {
      return recordsAtRebalance;
    }
    return recordsAtRebalance
        + Math.round((partitions * bulk.live() - recordsAtRebalance) * table.progress());
  }

  /** Returns whether the migrations have yet to bring this node records, which need blocks. */
  boolean awaitsRecords() {
    return records() < partitions * bulk.live();
  }

  /** Removes all records, as the truncation of the namespace does on every node. */
  void truncate() {
    bulk.truncate();
    recordsAtRebalance = 0;
  }

  /** Returns the evicted records that still occupy blocks. */
  public long dead() {
    return bulk.dead() * partitionsWithDead;
  }

  long evicted() {
    return evictedEarlier + bulk.evicted() * partitions;
  }

  long withoutTtl() {
    return records() * bulk.profile().permanent() / Math.max(1, bulk.live());
  }

  /**
   * Returns the records for which this node is the acting master. Each record has one acting
   * master, even during migrations.
   */
  long masters() {
    PartitionTable table = owner.partitionTable();
    if (table == null || bulk.live() == 0 || table.progress() >= 1) {
      return masterPartitions * bulk.live();
    }
    long copies = table.members().stream().mapToLong(member -> member.bulk().records()).sum();
    return records() * bulk.live() * BulkRecords.PARTITIONS / Math.max(1, copies);
  }

  void evict(long cutoffMillis) {
    bulk.evict(cutoffMillis);
  }

  /**
   * Loads the records that the previous server process left on disk.
   *
   * @param cutoffMillis the eviction cutoff; with 0 there is none, and the dead records reappear
   */
  void coldStart(BulkShare left, long cutoffMillis) {
    bulk = left.bulk;
    long loaded = cutoffMillis == 0 ? left.dead() : 0;
    // All partitions have the same count in this model. A node that has gained partitions since the
    // eviction must not end up with more returned records than it had on its disk.
    loadedDead = Math.ceilDiv(loaded, Math.max(1, left.partitions));
    recordsAtRebalance = left.records() + loaded;
    partitionsWithDead = loaded > 0 ? 0 : left.partitionsWithDead;
    evict(cutoffMillis);
  }

  /**
   * Saves the current record count as the starting point of a new rebalance. Call it on all members
   * before {@link #assign}.
   */
  void interrupt() {
    recordsAtRebalance = records();
  }

  /** Computes how many partitions this node will hold after the migrations. */
  void assign(PartitionTable table) {
    if (bulk.live() == 0) {
      return;
    }
    bulk.bringBackDead(loadedDead);
    loadedDead = 0;
    List<NodeId> nodes = table.members().stream().map(member -> member.node().id()).toList();
    partitions = bulk.partitions(nodes, table.replicas()).getOrDefault(owner.node().id(), 0);
    masterPartitions = bulk.partitions(nodes, 1).getOrDefault(owner.node().id(), 0);
    partitionsWithDead = Math.min(partitionsWithDead, partitions);
  }
}
