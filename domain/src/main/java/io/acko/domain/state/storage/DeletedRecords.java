package io.acko.domain.state.storage;

import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.OnDemandOperation;
import io.acko.domain.state.dynamicconfig.ReplicationFactors;
import io.acko.domain.state.topology.SurplusRecords;
import io.acko.domain.status.DeleteHistory;
import io.acko.domain.status.OperationState;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the namespaces in which a restart can bring deleted records back. Community Edition deletes
 * only a record's index entry, and rebuilds the index from its files at every start. A pod that
 * starts empty has no such files.
 */
public final class DeletedRecords {
  private DeletedRecords() {}

  /**
   * Returns the namespaces in which a pod that restarts for an edit reads its old files, unless its
   * records are surplus. A namespace that gets new storage or a refill is left out.
   */
  public static List<String> inOldFiles(
      ClusterSpec before, ClusterSpec desired, ObjectNames names, Optional<OperationState> run) {
    boolean refills =
        desired.lifecycle().refillsOnRestart()
            || (run.filter(OperationState::isInProgress).isPresent()
                && desired.operation().filter(OnDemandOperation::refill).isPresent());
    if (refills) {
      return List.of();
    }
    List<NamespaceStorage> old = NamespaceStorage.of(before, names).toList();
    return NamespaceStorage.of(desired, names)
        .filter(next -> !next.deletedOnRestart())
        .filter(next -> old.stream().anyMatch(one -> isReadBy(one, next)))
        .map(NamespaceStorage::name)
        .distinct()
        .toList();
  }

  private static boolean isReadBy(NamespaceStorage old, NamespaceStorage next) {
    return old.name().equals(next.name())
        && !old.filesReadBy(next).isEmpty()
        && old.lossOnChangeTo(next).isEmpty();
  }

  /** Returns whether a pod has known deletes, and no pod may start empty at present. */
  public static boolean wouldReturn(
      ObservedCluster observed, DeleteHistory history, String namespace) {
    return history.isKnownIn(namespace) && !SurplusRecords.allowed(observed).contains(namespace);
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
}
