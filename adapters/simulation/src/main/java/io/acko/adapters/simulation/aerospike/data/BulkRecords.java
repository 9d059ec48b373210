package io.acko.adapters.simulation.aerospike.data;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The millions of records that fill a production namespace. They are counted, not stored, and are
 * spread over 4,096 partitions however few the model migrates.
 *
 * <p>They cannot be read, and a failure does not lose them, so they suit only runs without faults.
 * What one node evicts counts as evicted everywhere.
 */
public final class BulkRecords {
  /** The partitions of a real namespace. */
  public static final int PARTITIONS = 4096;

  /** The records with a TTL expire evenly within this time. */
  private static final Duration EXPIRATION_SPREAD = Duration.ofDays(7);

  private final Profile profile;
  private final Map<String, Map<NodeId, Integer>> placements = new TreeMap<>();
  private long evicted;
  private long returned;

  /**
   * What a namespace holds. The counts are per partition.
   *
   * @param permanent the records without a TTL
   * @param dead the records of an earlier eviction that are still on disk
   * @param firstExpiration must be after the end of the run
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
    return profile.permanent() + profile.expiring() + returned - evicted;
  }

  /** Returns the records per partition that a cold start without a cutoff would bring back. */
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

  /** Returns the expiration time, in milliseconds, that evicts this many thousandths more. */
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

  void evict(long cutoffMillis) {
    long depth = cutoffMillis - profile.firstExpiration().toEpochMilli();
    evicted =
        Math.clamp(
            profile.expiring() * depth / EXPIRATION_SPREAD.toMillis(), evicted, profile.expiring());
  }

  void bringBackDead() {
    returned = profile.dead();
  }
}
