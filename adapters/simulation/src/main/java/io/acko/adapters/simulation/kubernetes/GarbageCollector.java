package io.acko.adapters.simulation.kubernetes;

import io.acko.adapters.simulation.engine.SimulationEngine;
import io.acko.domain.spec.Uid;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Deletes objects whose owner is gone, matching by UID. */
final class GarbageCollector implements StoreChange.Listener {
  private static final Duration LONGEST_WAIT = Duration.ofMillis(500);

  private final ObjectStore store;
  private final Set<String> living = new TreeSet<>();
  private final ControllerQueue<String> queue;

  GarbageCollector(SimulationEngine engine, ObjectStore store) {
    this.store = store;
    this.queue = new ControllerQueue<>(engine, "garbage-collector", LONGEST_WAIT, this::collect);
  }

  @Override
  public void changed(StoreChange change) {
    StoredObject object = change.after();
    switch (change.kind()) {
      case ADDED -> {
        living.add(object.uid().text());
        object.owner().map(Uid::text).filter(uid -> !living.contains(uid)).ifPresent(queue::add);
      }
      case DELETED -> {
        living.remove(object.uid().text());
        queue.add(object.uid().text());
      }
      case MODIFIED -> {}
    }
  }

  private void collect(String owner) {
    List<StoredObject> orphans =
        store.everything().stream()
            .filter(object -> object.owner().map(Uid::text).equals(Optional.of(owner)))
            .toList();
    for (StoredObject orphan : orphans) {
      WriteCondition same = new WriteCondition(Optional.of(orphan.uid()), Optional.empty());
      store.delete(StoreWriter.GARBAGE_COLLECTOR, orphan.key(), same);
    }
  }
}
