package io.acko.adapters.simulation.aerospike.data;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Represents the millions of records that fill a production namespace. The model only counts these
 * records and does not store them. They are always spread over 4,096 partitions, even if the model
 * migrates fewer partitions.
 *
 * <p>Clients cannot read these records, and a failure does not lose them, so they suit only runs
 * without faults. When one node evicts records, they count as evicted on all nodes.
 */
public final class BulkRecords {
  /** The partitions of a real namespace. */
  public static final int PARTITIONS = 4096;

  /** The records with a TTL expire evenly within this time. */
  private static final Duration EXPIRATION_SPREAD = Duration.ofDays(7);

  private final Profile profile;
  private final Map<String, Map<NodeId, Integer>> placements = new TreeMap<>();
  private long evicted;
  private boolean truncated;

  /** The dead records per partition that a cold start has loaded again; see {@link #dead}. */
  private long returned;

  /**
   * What a namespace holds. The counts are per partition.
   *
   * @param permanent the records without a TTL
   * @param dead the records of an earlier eviction that are still on disk
   * @param firstExpiration when the first TTL ends; must be after the end of the run
   * @param coldStart how long a server needs to load its part from disk
   */
  public record Profile(
      long permanent, long expiring, long dead, Instant firstExpiration, Duration coldStart) {}

  public BulkRecords(Profile profile) {
    this.profile = profile;
  }

  /** Returns the state of a namespace that holds only what the clients write. */
  public static BulkRecords none() {
    return new BulkRecords(new Profile(0, 0, 0, Instant.EPOCH, Duration.ZERO));
  }

  public Profile profile() {
    return profile;
  }

  /** Returns the live records per partition. */
  public long live() {
    return truncated ? 0 : profile.permanent() + profile.expiring() + returned - evicted;
  }

  /**
   * Returns the evicted records per partition that are still on disk. A cold start loads them again
   * if the server has no eviction cutoff.
   */
  public long dead() {
    return profile.dead() - returned;
  }

  /** Returns the records per partition that were evicted during the run. */
  public long evicted() {
    return evicted;
  }

  public boolean hasTtls() {
    return live() > profile.permanent();
  }

  /**
   * Returns the eviction cutoff, in milliseconds, that evicts a share of the remaining records with
   * a TTL. For example, 5 thousandths evict 0.5% of these records. The cutoff is a time, and the
   * records that would expire by then are evicted.
   */
  public long cutoffFor(long thousandths) {
    long records = evicted + Math.ceilDiv((profile.expiring() - evicted) * thousandths, 1_000);
    return profile.firstExpiration().toEpochMilli()
        + Math.ceilDiv(EXPIRATION_SPREAD.toMillis() * records, profile.expiring());
  }

  /** Returns how many partitions each of these nodes holds after the migrations. */
  public Map<NodeId, Integer> partitions(List<NodeId> nodes, int replicas) {
    Placement placement = new Placement(nodes);
    return placements.computeIfAbsent(
        placement.succession() + "/" + replicas, _ -> placement.held(PARTITIONS, replicas));
  }

  /** Removes all records. Unlike stored records, they do not return in a cold start. */
  void truncate() {
    truncated = true;
  }

  void evict(long cutoffMillis) {
    long depth = cutoffMillis - profile.firstExpiration().toEpochMilli();
    evicted =
        Math.clamp(
            profile.expiring() * depth / EXPIRATION_SPREAD.toMillis(), evicted, profile.expiring());
  }

  /** Makes this many dead records per partition live again, but no more than there are. */
  void bringBackDead(long records) {
    returned += Math.min(dead(), records);
  }
}
