package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.OnDemandOperation;
import io.acko.domain.spec.Uid;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Tracks, from the spec alone, which pods must be refilled at their next planned restart. A
 * refilled pod starts empty and receives its records from the other Aerospike nodes.
 */
final class RefillRequests {
  private final ObjectStore store;

  /** Whether the spec requires a refill at every planned restart. */
  private boolean always;

  private Optional<OnDemandOperation> operation = Optional.empty();

  /**
   * The pods that the refill operation selected when the user requested it. Their replacements have
   * other UIDs, and are not included.
   */
  private List<Uid> pods = List.of();

  /**
   * The pods that a later spec has removed. Their refill request ends, even if the user reverts
   * that spec.
   */
  private final Set<String> dropped = new TreeSet<>();

  RefillRequests(ObjectStore store) {
    this.store = store;
  }

  void changed(StoreChange change) {
    if (!change.isOf(Kinds.CLUSTER) || change.by() != StoreWriter.USER) {
      return;
    }
    ClusterSpec spec = ClusterSpec.read(change.after().spec());
    always = spec.lifecycle().refillsOnRestart();
    if (!spec.operation().equals(operation)) {
      operation = spec.operation();
      pods =
          store.list(Kinds.POD).stream()
              .filter(this::isInOperation)
              .map(StoredObject::uid)
              .toList();
      dropped.clear();
    }
    if (!pods.isEmpty()) {
      Collection<String> desired = new ExpectedState(store, change.after()).podNames();
      store.list(Kinds.POD).stream()
          .map(pod -> pod.key().name())
          .filter(name -> !desired.contains(name))
          .forEach(dropped::add);
    }
  }

  private boolean isInOperation(StoredObject pod) {
    return operation
        .filter(OnDemandOperation::refill)
        .filter(request -> request.pods().isEmpty() || request.pods().contains(pod.key().name()))
        .isPresent();
  }

  /**
   * Returns whether the pod must be refilled if the operator restarts it. Either the spec requires
   * a refill at every planned restart, or the operation selected the pod and no later spec has
   * removed it.
   */
  boolean includes(StoredObject pod) {
    return always || (pods.contains(pod.uid()) && !dropped.contains(pod.key().name()));
  }

  /**
   * Returns whether the refill operation selected this pod, by name or as one of all pods. Unlike
   * {@link #includes}, this ignores {@link #always} and {@link #dropped}.
   */
  boolean names(StoredObject pod) {
    return pods.contains(pod.uid());
  }

  /**
   * Returns whether the spec requires the restart itself, with a refill. {@link #includes} only
   * decides how a restart is done. There are two cases:
   *
   * <ul>
   *   <li>The refill operation selected the pod.
   *   <li>Every planned restart is a refill, and the pod is outdated or the spec has any operation.
   * </ul>
   */
  boolean isDue(StoredObject pod) {
    return pods.contains(pod.uid())
        || (always && (operation.isPresent() || AvailabilityOracle.isOutdated(store, pod)));
  }
}
