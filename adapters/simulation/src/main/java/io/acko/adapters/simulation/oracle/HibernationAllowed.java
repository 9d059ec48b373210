package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.spec.LifecycleSettings;

/**
 * Whether all servers may stop together: the user asked for it, and the status says so. A pass may
 * follow a wish that was just taken back, so that counts until the operator begins to wake them.
 */
final class HibernationAllowed {
  private boolean wished;
  private boolean holds;

  boolean holds() {
    return holds;
  }

  void changed(StoreChange change) {
    if (change.isOf(Kinds.CLUSTER)) {
      wished = LifecycleSettings.in(change.after().spec()).isHibernated();
      holds =
          (holds || wished) && change.after().clusterStatus().ledger().hibernation().isPresent();
    } else if (holds
        && !wished
        && change.isOf(Kinds.STATEFUL_SET)
        && change.by() == StoreWriter.OPERATOR) {
      int before = change.kind() == StoreChange.Kind.ADDED ? 0 : replicas(change.before());
      holds = replicas(change.after()) <= before;
    }
  }

  private static int replicas(StoredObject set) {
    return set.spec().get("replicas").flatMap(JsonValue::asInteger).orElse(0);
  }
}
