package io.acko.domain.state.storage;

import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.OnDemandOperation;
import io.acko.domain.state.dynamicconfig.ReplicationFactors;
import io.acko.domain.state.topology.SurplusRecords;
import io.acko.domain.status.OperationState;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the namespaces in which a planned restart can bring deleted records back. Community Edition
 * deletes only a record's index entry, and rebuilds the index from its files at every start.
 *
 * <p>A namespace is "at risk" if a restarted pod may read its old files. This class reports no risk
 * if the pod's records will be surplus, or if the user has requested a refill. In both cases the
 * pod starts empty and gets its records from the other nodes. Deleted records can still return if
 * the pod has to keep its storage after all.
 *
 * <p>The servers' counters show whether there were deletes. A restart resets those counters, but it
 * also brings the earlier deleted records back, so the operator needs no history of its own.
 */
public final class DeletedRecords {
  /** How to keep deleted records deleted. */
  public static final String REMEDY =
      "set spec.lifecycle.onPlannedRestart: Refill, which needs a replication factor of at least 2 and more pods than replicas";

  private DeletedRecords() {}

  /** Returns the namespaces at risk in which an Aerospike node reports deletes. */
  public static List<String> reported(ObservedCluster observed, Optional<OperationState> run) {
    List<String> withDeletes =
        observed.aerospike().nodes().keySet().stream()
            .flatMap(pod -> observed.node(pod).flatMap(node -> node.namespaces()).known().stream())
            .flatMap(namespaces -> namespaces.entrySet().stream())
            .filter(namespace -> namespace.getValue().hasDeletes())
            .map(namespace -> namespace.getKey())
            .toList();
    return withDeletes.isEmpty()
        ? List.of()
        : atRisk(observed, run, name -> withDeletes.contains(name) && !startsEmpty(observed, name));
  }

  /**
   * Returns the namespaces at risk for which deletes are unknown: no node reports deletes, but the
   * statistics of a pod are missing.
   */
  public static List<String> unknown(ObservedCluster observed, Optional<OperationState> run) {
    List<String> reported = reported(observed, run);
    return atRisk(
        observed,
        run,
        name ->
            !reported.contains(name)
                && !startsEmpty(observed, name)
                && observed.pods().stream().anyMatch(pod -> !isKnown(observed, pod.name(), name)));
  }

  /**
   * Returns all namespaces at risk, whether or not they have had deletes, or have room for a pod to
   * start empty.
   */
  public static List<String> possible(ObservedCluster observed, Optional<OperationState> run) {
    return atRisk(observed, run, _ -> true);
  }

  /**
   * Returns the namespaces that have too few pods for a refill. A refill needs more pods than
   * replicas. Caches are left out.
   */
  public static Stream<String> withoutSpareNode(ClusterSpec spec, ObjectNames names) {
    return spec.racks().stream()
        .flatMap(rack -> NamespaceStorage.refilled(spec, rack, names).stream())
        .filter(
            name -> spec.size() <= ReplicationFactors.of(spec).byNamespace().getOrDefault(name, 0))
        .filter(name -> !spec.lifecycle().cacheNamespaces().contains(name))
        .distinct();
  }

  private static boolean isKnown(ObservedCluster observed, String pod, String namespace) {
    return observed.node(pod).flatMap(node -> node.masterObjects(namespace)).known().isPresent();
  }

  private static List<String> atRisk(
      ObservedCluster observed, Optional<OperationState> run, Predicate<String> selected) {
    ClusterSpec spec = observed.spec();
    boolean refills =
        spec.lifecycle().refillsOnRestart()
            || (run.filter(OperationState::isInProgress).isPresent()
                && spec.operation().filter(OnDemandOperation::refill).isPresent());
    return refills
        ? List.of()
        : NamespaceStorage.of(spec, observed.names())
            .filter(NamespaceStorage::canRestoreDeletedRecords)
            .map(NamespaceStorage::name)
            .filter(selected)
            .distinct()
            .toList();
  }

  private static boolean startsEmpty(ObservedCluster observed, String namespace) {
    return SurplusRecords.allowed(observed).contains(namespace)
        && !observed.spec().lifecycle().keepsOnRestart();
  }
}
