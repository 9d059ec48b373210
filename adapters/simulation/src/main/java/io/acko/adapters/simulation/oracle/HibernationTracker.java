package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.domain.spec.LifecycleSettings;

/**
 * Tracks whether all pods may stop at once: the user requested hibernation and the status records
 * it. After the request is reverted, the pods may still stop until the operator starts to scale up.
 */
final class HibernationTracker {
  private boolean requested;
  private boolean isAllowed;

  boolean isAllowed() {
    return isAllowed;
  }

  void changed(StoreChange change) {
    if (change.isOf(Kinds.CLUSTER)) {
      requested = LifecycleSettings.in(change.after().spec()).isHibernated();
      isAllowed =
          (isAllowed || requested)
              && change.after().clusterStatus().operatorState().hibernation().isPresent();
    } else if (isAllowed
        && !requested
        && change.isOf(Kinds.STATEFUL_SET)
        && change.by() == StoreWriter.OPERATOR) {
      int before = change.kind() == StoreChange.Kind.ADDED ? 0 : change.before().replicas();
      isAllowed = change.after().replicas() <= before;
    }
  }
}
