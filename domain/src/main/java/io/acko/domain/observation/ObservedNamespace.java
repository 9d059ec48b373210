package io.acko.domain.observation;

import io.acko.domain.failure.Reading;

/**
 * The state of a namespace on one Aerospike node (server 8.1.2).
 *
 * @param clusterSize {@code ns_cluster_size}: the number of nodes that have the namespace
 * @param replicationFactor {@code effective_replication_factor}; 0 before the first rebalance
 * @param configuredReplicationFactor the configured {@code replication-factor}
 * @param objects the records on this node, including replicas
 * @param masterObjects the master records; their sum over all nodes is the record count
 * @param clockSkewStopWrites whether writes are stopped because of clock skew
 * @param hasDeletes whether the node reports a delete, truncation or eviction since its start
 * @param hasExpirations whether the node reports an expired record since its start
 */
public record ObservedNamespace(
    Reading<Integer> clusterSize,
    Reading<Integer> replicationFactor,
    Reading<Integer> configuredReplicationFactor,
    Reading<Long> objects,
    Reading<Long> masterObjects,
    ObservedStorageUsage storage,
    Reading<Boolean> stopWrites,
    Reading<Boolean> clockSkewStopWrites,
    ObservedPartitions partitions,
    boolean hasDeletes,
    boolean hasExpirations) {
  /** How many set names a server can have in a namespace. It frees none while it runs. */
  public static final int MAX_SETS = 4095;

  /** The empty set with which a pod marks a server that may have missed writes. */
  public static final String MISSED_WRITES_SET = "acko-missed-writes";

  /**
   * Returns whether the namespace is in stop-writes or has no free storage block left. In the
   * second case, the node may still accept writes into the blocks that it has already begun to
   * fill. {@link ServiceState} shows whether it really rejects writes.
   */
  public boolean isFull() {
    return stopWrites.is(true) || storage.hasAtMostWritableBlocks(0);
  }

  /**
   * Returns the fraction of all records that one node holds on average; 1 if it is unknown. With
   * two replicas on four nodes, for example, it is 0.5.
   */
  public double share() {
    int replicas = replicationFactor.known().orElse(0);
    return replicas == 0
        ? 1
        : (double) replicas / Math.max(replicas, clusterSize.known().orElse(0));
  }

  /**
   * Returns whether the node stores records but has no cluster. Such a node reports no master
   * records, although the namespace is not empty.
   */
  public boolean hasRecordsWithoutCluster() {
    return replicationFactor.is(0) && !objects.is(0L);
  }
}
