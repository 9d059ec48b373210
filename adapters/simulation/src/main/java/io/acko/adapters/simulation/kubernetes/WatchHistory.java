package io.acko.adapters.simulation.kubernetes;

import io.acko.adapters.simulation.engine.SimulationEngine;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.TreeMap;

/**
 * The recent changes that etcd retains until compaction, used to resume watches and to serve stale
 * reads.
 */
final class WatchHistory implements StoreChange.Listener {
  /** The number of changes retained. A real API server retains five minutes. */
  private static final int WINDOW = 100;

  private final SimulationEngine engine;
  private final ObjectStore store;
  private final Deque<TimedChange> window = new ArrayDeque<>();
  private long compacted;

  private record TimedChange(Instant at, StoreChange change) {}

  WatchHistory(SimulationEngine engine, ObjectStore store) {
    this.engine = engine;
    this.store = store;
    this.compacted = store.version();
  }

  @Override
  public void changed(StoreChange change) {
    window.addLast(new TimedChange(engine.now(), change));
    if (window.size() > WINDOW) {
      compacted = window.removeFirst().change().after().version();
    }
  }

  /** Whether a watch can resume from this version. Otherwise the API server returns 410 Gone. */
  boolean reaches(long version) {
    return version >= compacted;
  }

  /** Returns the latest version at a time, or the oldest retained version. */
  long versionAt(Instant time) {
    long version = compacted;
    for (TimedChange past : window) {
      if (past.at().isAfter(time)) {
        return version;
      }
      version = past.change().after().version();
    }
    return store.version();
  }

  /** The changes of a kind after a version, oldest first. */
  List<StoreChange> since(String kind, long version) {
    return window.stream()
        .map(TimedChange::change)
        .filter(change -> change.isOf(kind) && change.after().version() > version)
        .toList();
  }

  /** Lists the objects of a kind as of a retained version. */
  Collection<StoredObject> list(String kind, long version) {
    TreeMap<ObjectKey, StoredObject> then = new TreeMap<>();
    store.list(kind).forEach(object -> then.put(object.key(), object));
    for (Iterator<TimedChange> newest = window.descendingIterator(); newest.hasNext(); ) {
      StoreChange change = newest.next().change();
      if (change.isOf(kind) && change.after().version() > version) {
        if (change.kind() == StoreChange.Kind.ADDED) {
          then.remove(change.key());
        } else {
          then.put(change.key(), change.before());
        }
      }
    }
    return List.copyOf(then.values());
  }
}
