package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.domain.disruption.facts.DataLossOverride;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Tracks for which pods the user accepts the loss of the client's records. */
final class UserConsent {
  private final ObjectStore store;
  private final String namespace;

  /**
   * The UIDs of all pods that existed while a consent was in effect. They stay covered after the
   * consent ends, because the operator may act on the consent later.
   */
  private final Set<String> pods = new TreeSet<>();

  /**
   * Whether the user's annotation accepts the loss of the namespace. A later spec change ends this
   * consent.
   */
  private boolean coversChange;

  /** Whether {@code lifecycle.cacheNamespaces} lists the namespace. */
  private boolean permanent;

  UserConsent(ObjectStore store, String namespace) {
    this.namespace = namespace;
    this.store = store;
  }

  void changed(StoreChange change) {
    if (change.isOf(Kinds.CLUSTER) && change.by() == StoreWriter.USER) {
      StoredObject cluster = change.after();
      Optional<String> value = cluster.annotation(DataLossOverride.ANNOTATION);
      coversChange =
          value.equals(change.before().annotation(DataLossOverride.ANNOTATION))
              ? coversChange
                  && value.isPresent()
                  && cluster.generation() == change.before().generation()
              : acceptsLostRecords(value.orElse(""));
      permanent =
          cluster.spec().map("lifecycle").list("cacheNamespaces").texts().contains(namespace);
    }
    if (isInEffect()) {
      store.list(Kinds.POD).forEach(pod -> pods.add(pod.uid().text()));
    }
  }

  /** A user who only accepts that writes stop has not accepted the loss of any record. */
  private boolean acceptsLostRecords(String value) {
    return DataLossOverride.entriesIn(value).stream()
        .filter(entry -> !entry.endsWith(":stop-writes"))
        .anyMatch(entry -> entry.equals(namespace) || entry.startsWith(namespace + ":"));
  }

  boolean covers(StoredObject pod) {
    return pods.contains(pod.uid().text());
  }

  /** Returns whether the namespace is a cache, or its loss is accepted for the current change. */
  boolean isInEffect() {
    return coversChange || permanent;
  }
}
