package io.acko.domain.pod.refill;

import io.acko.domain.api.PersistedKey;
import io.acko.domain.observation.ObservedRefill;
import java.util.List;

/**
 * How far a pod has come with its refill. The file outlives a rerun of the init containers, but not
 * the pod. So a rerun cannot empty the storage again after the server has received new records.
 */
public sealed interface RefillOutcome {
  String FILE = PersistedKey.REFILL_OUTCOME.key();

  /** Returns the content of the {@link #FILE}. */
  String text();

  /**
   * No server can read a record of these namespaces any more, but their devices still need zeros. A
   * rerun therefore continues without asking the other nodes.
   */
  record Erasing(List<String> namespaces) implements RefillOutcome {
    private static final String PREFIX = "erasing ";

    public Erasing {
      namespaces = List.copyOf(namespaces);
    }

    @Override
    public String text() {
      return PREFIX + String.join(",", namespaces);
    }
  }

  /**
   * The init container has ended.
   *
   * @param text its termination message: {@link ObservedRefill#EMPTIED}, or why it kept the storage
   */
  record Ended(String text) implements RefillOutcome {
    public String logLine() {
      return text.equals(ObservedRefill.EMPTIED)
          ? "emptied the storage"
          : "kept the storage: " + text;
    }
  }

  static RefillOutcome parse(String text) {
    return text.startsWith(Erasing.PREFIX)
        ? new Erasing(List.of(text.substring(Erasing.PREFIX.length()).split(",", -1)))
        : new Ended(text);
  }
}
