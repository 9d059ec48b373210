package io.acko.adapters.simulation.aerospike.data;

import java.util.Locale;

/**
 * Describes the history of a partition replica and whether it is complete, as in server 8.1.2. A
 * rebalance compares these versions to decide which migrations are needed.
 *
 * @param key the cluster key of its last rebalance
 * @param family a number shared by replicas with the same history, or 15 if the history is unique
 * @param subset whether it may lack records
 * @param evade whether it was created empty and never filled
 */
public record PartitionVersion(
    long key, int family, boolean master, boolean subset, boolean evade) {
  static final int UNIQUE = 15;

  /**
   * Returns this version, marked as possibly lacking records and as no longer the master. This
   * applies after a node has restarted, or has been outside any cluster for a long time.
   */
  PartitionVersion asIncomplete() {
    return new PartitionVersion(key, family, /* master= */ false, /* subset= */ true, evade);
  }

  boolean isFull() {
    return !subset && !evade;
  }

  /** Returns whether both replicas have the same history. */
  boolean isKin(PartitionVersion other) {
    return key == other.key && family == other.family && family != UNIQUE;
  }

  /** Ranks candidates for acting master when no replica is a master. The highest rank wins. */
  int rank() {
    return (evade ? 0 : 2) + (subset ? 0 : 1);
  }

  @Override
  public String toString() {
    String hex = Integer.toHexString(family).toLowerCase(Locale.ROOT);
    return "%012x.%s.%s%s%s"
        .formatted(
            key,
            family == UNIQUE ? "U" : hex,
            master ? "m" : "-",
            subset ? "s" : "p",
            evade ? "e" : "-");
  }
}
