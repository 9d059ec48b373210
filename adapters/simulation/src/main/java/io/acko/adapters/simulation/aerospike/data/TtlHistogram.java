package io.acko.adapters.simulation.aerospike.data;

/** The records of a node when it last built its TTL histogram. The TTLs are not modeled. */
public record TtlHistogram(long withoutTtl, long withTtl) {
  private static final int BUCKETS = 100;

  /** Returns the info response, with all records that expire in the last bucket. */
  public String text() {
    return "units=seconds:hist-width=100:bucket-width=1:buckets="
        + withoutTtl
        + ",0".repeat(BUCKETS - 2)
        + ","
        + withTtl;
  }
}
