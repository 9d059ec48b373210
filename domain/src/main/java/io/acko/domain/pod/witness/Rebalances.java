package io.acko.domain.pod.witness;

import io.acko.domain.aerospike.info.InfoFields;

/** Tells a rebalance that has lost partitions from one that creates them for a harmless reason. */
public final class Rebalances {
  private Rebalances() {}

  /**
   * Returns whether a server's new cluster lacks partitions that had records.
   *
   * @param sizeBefore the size of its previous cluster, or 0 if this is its first one. A first
   *     cluster may be new, or may have a new namespace
   * @param size the size of the new cluster. A minority says nothing about the other servers
   * @param fields its response to {@code namespace/NAME}
   */
  public static boolean hasLostPartitions(int sizeBefore, int size, InfoFields fields) {
    return sizeBefore > 0
        && 2 * size >= sizeBefore
        && count(fields, "migrate_fresh_partitions") > 0
        && count(fields, "objects") > 0
        && count(fields, "effective_replication_factor") > 1;
  }

  private static long count(InfoFields fields, String key) {
    return fields.count(key).known().orElse(0L);
  }
}
