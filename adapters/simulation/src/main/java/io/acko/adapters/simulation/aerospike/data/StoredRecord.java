package io.acko.adapters.simulation.aerospike.data;

/**
 * A stored record.
 *
 * @param set empty if the record has no set
 * @param at the last-update time in milliseconds
 * @param expiresAt when its TTL ends, in milliseconds; {@link #NEVER} without one
 */
public record StoredRecord(String set, String value, int generation, long at, long expiresAt) {
  /** The expiration time of a record without a TTL. */
  public static final long NEVER = Long.MAX_VALUE;

  /**
   * Returns whether this copy wins a conflict with another copy of the record. The higher
   * generation wins, and then the later update time. With {@code latestWins}, the update time is
   * compared first.
   */
  public boolean beats(StoredRecord other, boolean latestWins) {
    int byGeneration = Integer.compare(generation, other.generation);
    int byTime = Long.compare(at, other.at);
    int first = latestWins ? byTime : byGeneration;
    return first != 0 ? first > 0 : (latestWins ? byGeneration : byTime) > 0;
  }
}
