package io.acko.adapters.simulation.aerospike.data;

/** The record counts of a node when it last built its TTL histogram. TTL values are not modeled. */
public record TtlHistogram(long withoutTtl, long withTtl) {
  private static final int BUCKETS = 100;

  /** Returns the info response. All records with a TTL are counted in the last bucket. */
  public String text() {
    return "units=seconds:hist-width=100:bucket-width=1:buckets="
        + withoutTtl
        + ",0".repeat(BUCKETS - 2)
        + ","
        + withTtl;
  }
}
