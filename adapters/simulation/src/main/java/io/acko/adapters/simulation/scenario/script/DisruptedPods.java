package io.acko.adapters.simulation.scenario.script;

import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import java.util.TreeSet;

/** Tracks the pods that the operator has deleted and that are not ready again. */
final class DisruptedPods implements StoreChange.Listener {
  private final TreeSet<String> away = new TreeSet<>();

  @Override
  public void changed(StoreChange change) {
    if (!change.isOfDatabasePod()) {
      return;
    }
    if (change.isRemoved() && change.by() == StoreWriter.OPERATOR) {
      away.add(change.key().name());
    } else if (!change.isRemoved() && change.after().pod().ready()) {
      away.remove(change.key().name());
    }
  }

  boolean any() {
    return !away.isEmpty();
  }
}
