package io.acko.adapters.simulation.aerospike.data;

import java.util.Comparator;

/**
 * The transfer of one partition between two nodes. Migrations sort in the order of sending.
 *
 * @param lead whether it was queued at the rebalance, without waiting for another migration
 * @param order the {@code migrate-order} of the namespace; lower values are sent first
 * @param records the sender's number of records in the partition when the migration was queued
 */
record Migration(
    Partition partition,
    NodeNamespace from,
    NodeNamespace to,
    boolean lead,
    long order,
    int records)
    implements Comparable<Migration> {
  private static final Comparator<Migration> FIRST =
      Comparator.comparingLong(Migration::order)
          .thenComparing(migration -> migration.to().node().id())
          .thenComparing(migration -> !migration.lead())
          .thenComparingInt(Migration::records)
          .thenComparing(migration -> migration.from().namespace())
          .thenComparingInt(migration -> migration.partition().id());

  static Migration of(Partition partition, NodeNamespace from, NodeNamespace to, boolean lead) {
    long order = from.node().setting(from.namespace(), "migrate-order");
    return new Migration(partition, from, to, lead, order, partition.copyOf(from).size());
  }

  @Override
  public int compareTo(Migration other) {
    return FIRST.compare(this, other);
  }
}
