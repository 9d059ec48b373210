package io.acko.domain.observation;

import io.acko.domain.failure.Reading;

/**
 * The migration state of one Aerospike node (server 8.1.2).
 *
 * @param allowed {@code migrate_allowed}. It is false from a cluster change until the rebalance. It
 *     stays false for as long as the configurations of the nodes conflict
 * @param partitionsRemaining {@code migrate_partitions_remaining}; meaningful only if migrations
 *     are allowed, because it reads 0 for some tens of milliseconds after a cluster change
 * @param partitionGeneration -1 before the first rebalance, while clients cannot connect
 */
public record ObservedMigrations(
    Reading<Boolean> allowed,
    Reading<Long> partitionsRemaining,
    Reading<Long> partitionGeneration) {

  /** Returns whether partitions are known to remain. */
  public boolean arePending() {
    return partitionsRemaining.map(left -> left > 0).is(true);
  }
}
