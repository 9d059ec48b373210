package io.acko.adapters.simulation.kubernetes;

import io.acko.adapters.simulation.engine.SimulationEngine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Syncs a StatefulSet shortly after it, one of its pods or a PVC changes. */
final class StatefulSetController implements StoreChange.Listener {
  private static final Duration LONGEST_WAIT = Duration.ofMillis(150);
  private static final Duration LONGEST_BACKOFF = Duration.ofSeconds(10);

  private final ObjectStore store;
  private final ControllerRevisions revisions = new ControllerRevisions();
  private final PodFactory maker;
  private final ControllerQueue<ObjectKey> queue;

  StatefulSetController(SimulationEngine engine, ObjectStore store) {
    this.store = store;
    this.queue = new ControllerQueue<>(engine, "statefulsets", LONGEST_WAIT, this::sync);
    this.maker =
        new PodFactory(
            store,
            new ControllerQueue<ObjectKey>(
                    engine, "statefulset retries", LONGEST_BACKOFF, this::sync)
                ::add);
  }

  @Override
  public void changed(StoreChange change) {
    ObjectKey key = change.key();
    if (change.isOf(Kinds.STATEFUL_SET)) {
      queue.add(key);
    } else if (change.isOf(Kinds.POD)) {
      int dash = key.name().lastIndexOf('-');
      queue.add(key.sibling(Kinds.STATEFUL_SET, key.name().substring(0, Math.max(0, dash))));
    } else if (change.isOf(Kinds.PVC) && change.kind() == StoreChange.Kind.DELETED) {
      store.list(Kinds.STATEFUL_SET).forEach(set -> queue.add(set.key()));
    }
  }

  private void sync(ObjectKey key) {
    store
        .get(key)
        .filter(set -> !set.terminating())
        .ifPresent(
            set -> {
              String update = revisions.of(set);
              new StatefulSetSync(
                      store, set, revisions, maker, currentRevision(set, update), update)
                  .run();
              report(set, update);
            });
  }

  private static String currentRevision(StoredObject set, String update) {
    return set.status() instanceof ObjectStatus.Fields(var fields)
        ? fields.text("currentRevision").orElse(update)
        : update;
  }

  /** Writes the status. A finished rolling update makes its revision the current one. */
  private void report(StoredObject set, String update) {
    List<StoredObject> pods = new ArrayList<>();
    for (StoredObject pod : store.list(Kinds.POD)) {
      if (pod.owner().equals(Optional.of(set.uid()))) {
        pods.add(pod);
      }
    }
    StatefulSetStatus report =
        StatefulSetStatus.of(set, pods, currentRevision(set, update), update);
    WriteCondition same = new WriteCondition(Optional.of(set.uid()), Optional.empty());
    store.updateStatus(StoreWriter.STATEFUL_SET_CONTROLLER, set.key(), same, report.status());
  }
}
