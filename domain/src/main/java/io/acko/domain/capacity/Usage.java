package io.acko.domain.capacity;

import java.time.Instant;

/**
 * One result of a capacity forecast: the expected usage of an Aerospike node, compared with one
 * {@link Limit}.
 *
 * <p>Amounts are in bytes, with two exceptions: {@link Limit#SET_RECORDS} counts records, and
 * {@link Limit#EVICTION_CUTOFF} is in epoch seconds.
 *
 * @param set the set that has the quota; empty for the other limits
 * @param allowed the amount at which the limit is reached
 * @param whole the amount to which percentages refer, such as the size of the storage
 */
public record Usage(
    String pod,
    String namespace,
    String set,
    Limit limit,
    double expected,
    double allowed,
    double whole) {
  static final long MEBIBYTE = 1L << 20;

  public boolean isReached() {
    return expected >= allowed;
  }

  public boolean evicts() {
    return limit.outcome() == Limit.Outcome.EVICTS;
  }

  /** Returns the used part of the limit; 1 when it is reached. */
  public double ratio() {
    return expected / Math.max(1, allowed);
  }

  /** Returns the expected percentage, rounded up. */
  public long percent() {
    return (long) Math.ceil(100 * expected / whole);
  }

  public long allowedPercent() {
    return Math.round(100 * allowed / whole);
  }

  boolean hasSameSubjectAs(Usage other) {
    return pod.equals(other.pod) && hasSameLimitAs(other);
  }

  boolean hasSameLimitAs(Usage other) {
    return limit == other.limit && namespace.equals(other.namespace) && set.equals(other.set);
  }

  /** Gives the expected figure and the setting, as a clause that follows "namespace NAME would". */
  public String describe() {
    String setting = limit.setting();
    return switch (limit) {
      case EVICT_USED, USED ->
          "use %d%% of its storage, and %s is %d".formatted(percent(), setting, allowedPercent());
      case EVICT_INDEXES ->
          "use %d%% of indexes-memory-budget, and %s is %d"
              .formatted(percent(), setting, allowedPercent());
      case EVICTION_CUTOFF ->
          "repeat an earlier eviction, which drops all records that expire before "
              + Instant.ofEpochSecond((long) expected);
      case AVAILABLE ->
          "have %d%% of its blocks free, and %s is %d"
              .formatted(Math.max(0, 100 - percent()), setting, 100 - allowedPercent());
      case FREE_BLOCKS ->
          expected > whole
              ? "need more blocks than it has"
              : "occupy %d%% of its blocks, and %d%% are writable"
                  .formatted(percent(), allowedPercent());
      case INDEXES, POD_MEMORY ->
          "use %d%% of %s (%d MiB)".formatted(percent(), setting, Math.round(whole / MEBIBYTE));
      case SET_RECORDS, SET_BYTES -> "use %d%% of %s of set %s".formatted(percent(), setting, set);
      case SYSTEM_MEMORY ->
          "raise the memory usage to %d%%, and %s is %d"
              .formatted(percent(), setting, allowedPercent());
    };
  }
}
