package io.acko.domain.state.storage;

import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.state.dynamicconfig.ReplicationFactors;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Finds the Aerospike namespaces that keep several replicas on PVCs. For these, the operator sets
 * {@code min-cluster-size}, so that the cluster does not serve clients while all replicas of a
 * record are on stopped pods (ADR 0097).
 */
public final class ReplicatedStorage {
  private ReplicatedStorage() {}

  /**
   * Returns the replication factor of each namespace that is stored on PVCs, has more than one
   * replica and is not declared a cache.
   */
  public static SortedMap<String, Integer> factors(ClusterSpec spec, ObjectNames names) {
    SortedMap<String, Integer> factors = new TreeMap<>(ReplicationFactors.of(spec).byNamespace());
    factors.values().removeIf(factor -> factor < 2);
    factors.keySet().removeAll(spec.lifecycle().cacheNamespaces());
    factors.keySet().removeAll(NonPersistentNamespaces.namespaces(spec, names));
    return Collections.unmodifiableSortedMap(factors);
  }
}
