package io.acko.domain.state.storage;

import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.Rack;
import io.acko.domain.state.dynamicconfig.ReplicationFactors;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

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

  /**
   * Returns the smallest {@code min-cluster-size} with which the cluster serves clients only while
   * each stored record has a replica on a running pod. For example, five pods with two replicas
   * need a minimum of four, because two stopped pods could hold both replicas of a record.
   *
   * <p>The result is empty if the spec already sets a minimum, or if no minimum is needed.
   */
  public static Optional<Integer> missingMinimum(ClusterSpec spec, ObjectNames names) {
    if (ServerConfig.minClusterSize(spec).isPresent()) {
      return Optional.empty();
    }
    return factors(spec, names).values().stream()
        .min(Integer::compare)
        .map(replicas -> spec.size() - replicas + 1)
        .filter(size -> size > 1);
  }

  /**
   * Returns the paths that a pod of the rack must find at its start, or else it lacks records of
   * these namespaces. The pods have run with {@code applied}, and may already run with {@code
   * desired}. A file that the change only adds is left out, because no pod needs to have it yet.
   */
  public static SortedSet<String> requiredPaths(
      ClusterSpec applied,
      ClusterSpec desired,
      int rackId,
      ObjectNames names,
      Collection<String> namespaces) {
    NavigableSet<String> paths = new TreeSet<>();
    Optional<Rack> rack = desired.rack(rackId).or(() -> applied.rack(rackId));
    if (rack.isEmpty()) {
      return paths;
    }
    Rack before = applied.rackOr(rack.get());
    Rack after = rack.get();
    List<NamespaceStorage> stored = NamespaceStorage.of(applied, before, names);
    for (NamespaceStorage next : NamespaceStorage.of(desired, after, names)) {
      Optional<NamespaceStorage> old =
          NamespaceStorage.named(stored, next.name())
              .filter(one -> namespaces.contains(one.name()) && one.lossOnRestart().isEmpty());
      if (old.isEmpty()) {
        continue;
      }
      // If the change drops the records, a pod has them again only once it has the new files.
      List<StorageLocation> needed =
          old.get().lossOnChangeTo(next).isPresent() ? next.files() : old.get().files();
      old.get().paths(applied, before, names).forEach(paths::add);
      next.paths(desired, after, names)
          .filter(path -> needed.contains(StorageLocation.of(path, desired.storageOf(after))))
          .forEach(paths::add);
    }
    return paths;
  }
}
