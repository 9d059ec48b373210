package io.acko.adapters.simulation.kubernetes;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/** Delivers each change to all listeners before the next, even if a listener causes a change. */
final class ChangeNotifier {
  private final List<StoreChange.Listener> listeners = new ArrayList<>();
  private final Deque<StoreChange> pending = new ArrayDeque<>();
  private boolean delivering;

  void add(StoreChange.Listener listener) {
    listeners.add(listener);
  }

  void publish(StoreChange next) {
    pending.add(next);
    if (delivering) {
      return;
    }
    delivering = true;
    try {
      while (!pending.isEmpty()) {
        StoreChange change = pending.removeFirst();
        listeners.forEach(listener -> listener.changed(change));
      }
    } finally {
      delivering = false;
    }
  }
}
