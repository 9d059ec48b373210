package io.acko.adapters.simulation.aerospike.server;

import io.acko.adapters.simulation.aerospike.data.NodeId;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** One node's view of its cluster, which can be stale. */
public final class ClusterView {
  private List<NodeId> succession = List.of();
  private long key;
  private long lastKey;
  private boolean member;
  private boolean integrity;
  private boolean migrateAllowed;
  private boolean abandoned;
  private int clusterGeneration;
  private int partitionGeneration = -1;
  private int rebalances;
  private long rebalancedAt;
  private List<NodeId> duplicates = List.of();
  private final Map<String, Integer> namespaceSizes = new TreeMap<>();

  /** Returns the members, principal first, or an empty list without a cluster. */
  public List<NodeId> succession() {
    return succession;
  }

  public int size() {
    return succession.size();
  }

  /** Returns the cluster key, or {@code 0} without a cluster. */
  public String key() {
    return new NodeId(key).toString();
  }

  /** Returns the key of the last cluster, also after the node has given it up, or 0. */
  long lastKey() {
    return lastKey;
  }

  /** Returns the highest node id, or {@code 0} without a cluster. */
  public String principal() {
    return succession.isEmpty() ? "0" : succession.getFirst().toString();
  }

  public boolean isMember() {
    return member;
  }

  public boolean hasIntegrity() {
    return integrity;
  }

  public boolean migrateAllowed() {
    return migrateAllowed;
  }

  /**
   * Returns whether the node has been without a cluster for so long that it dropped its partition
   * map.
   */
  public boolean isAbandoned() {
    return abandoned;
  }

  public int clusterGeneration() {
    return clusterGeneration;
  }

  /**
   * Returns a counter of the changes to the partition map. It is -1 until the first rebalance, and
   * clients cannot connect during that time.
   */
  public int partitionGeneration() {
    return partitionGeneration;
  }

  public int rebalances() {
    return rebalances;
  }

  public long rebalancedAt() {
    return rebalancedAt;
  }

  /** Returns this node's id if another node also uses it. */
  public List<NodeId> duplicates() {
    return duplicates;
  }

  /** Returns the number of members that have the namespace. */
  public int namespaceSize(String namespace) {
    return namespaceSizes.getOrDefault(namespace, 0);
  }

  void changing() {
    migrateAllowed = false;
  }

  void sawLoss() {
    integrity = false;
    migrateAllowed = false;
  }

  void orphaned() {
    member = false;
    sawLoss();
  }

  void duplicated(List<NodeId> ids) {
    duplicates = ids;
  }

  void accepted() {
    member = true;
    integrity = true;
    migrateAllowed = false;
    duplicates = List.of();
  }

  void agreed(Map<String, Integer> sizes) {
    accepted();
    namespaceSizes.clear();
    namespaceSizes.putAll(sizes);
  }

  void committed(List<NodeId> members, long newKey) {
    succession = members;
    key = newKey;
    lastKey = newKey;
    clusterGeneration++;
    abandoned = false;
  }

  void rebalanced(long now) {
    migrateAllowed = true;
    rebalances++;
    rebalancedAt = now;
    partitionGeneration++;
  }

  void mapChanged() {
    partitionGeneration++;
  }

  void gaveUp() {
    succession = List.of();
    key = 0;
    clusterGeneration++;
    partitionGeneration++;
    abandoned = true;
    namespaceSizes.clear();
  }
}
