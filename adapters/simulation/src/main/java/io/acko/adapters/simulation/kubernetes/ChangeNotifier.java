package io.acko.adapters.simulation.kubernetes;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * Delivers the store's changes to its listeners in order. If a listener causes another change, that
 * change waits until all listeners have received the current change.
 */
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
