package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.LifecycleSettings;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The settings that decide whether the operator must protect records with {@code min-cluster-size}.
 * A server refuses clients while its cluster is smaller than that minimum.
 *
 * @param ownMinimum whether the spec sets its own value
 * @param hibernates whether the cluster hibernates or resumes
 * @param supported whether the cluster starts its pods in parallel
 * @param expendable the Aerospike namespaces that are caches. A consent to data loss does not make
 *     a namespace expendable
 * @param replicationFactors the values that the spec sets, by Aerospike namespace
 */
record MinimumPolicy(
    boolean ownMinimum,
    boolean hibernates,
    boolean supported,
    Set<String> expendable,
    Map<String, Integer> replicationFactors) {
  /** The policy before the cluster exists. */
  static final MinimumPolicy NONE =
      new MinimumPolicy(
          /* ownMinimum= */ false,
          /* hibernates= */ false,
          /* supported= */ false,
          Set.of(),
          Map.of());

  static MinimumPolicy of(StoredObject cluster, Collection<StoredObject> statefulSets) {
    JsonObject spec = ExpectedState.document(cluster);
    JsonObject config = spec.map("aerospikeConfig");
    LifecycleSettings lifecycle = LifecycleSettings.in(spec);
    Set<String> expendable = new TreeSet<>(lifecycle.cacheNamespaces());
    Map<String, Integer> factors = new TreeMap<>();
    for (JsonObject namespace : config.list("namespaces").maps()) {
      namespace
          .integer("replication-factor")
          .ifPresent(factor -> factors.put(namespace.text("name").orElse(""), factor));
    }

    boolean ownMinimum = config.map("service").get("min-cluster-size").isPresent();
    boolean hibernates =
        lifecycle.isHibernated()
            || cluster.clusterStatus().operatorState().hibernation().isPresent();
    boolean supported =
        !isOrdered(spec.map("podSpec"))
            && statefulSets.stream().allMatch(set -> !isOrdered(set.spec()));
    return new MinimumPolicy(ownMinimum, hibernates, supported, expendable, factors);
  }

  /** Returns whether the servers have another minimum than the one that is usually calculated. */
  boolean overridden() {
    return ownMinimum || hibernates;
  }

  /** Returns whether the usual minimum must protect this namespace, provided that it is on PVCs. */
  boolean protects(String namespace) {
    return !hibernates && hasMinimumFor(namespace);
  }

  /** Like {@link #protects}, but also true during a hibernation, which has its own minimum. */
  boolean hasMinimumFor(String namespace) {
    return supported
        && !ownMinimum
        && !expendable.contains(namespace)
        && replicationFactors.getOrDefault(namespace, 2) > 1;
  }

  private static boolean isOrdered(JsonObject spec) {
    return spec.has("podManagementPolicy", "OrderedReady");
  }
}
