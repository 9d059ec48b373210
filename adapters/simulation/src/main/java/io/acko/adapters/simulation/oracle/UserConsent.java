package io.acko.adapters.simulation.oracle;

import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.StoreChange;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.disruption.facts.DataLossOverride;
import io.acko.domain.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Tracks which losses of the client's records the user has accepted, and for which pods. */
final class UserConsent {
  private final ObjectStore store;
  private final String namespace;

  /**
   * What the user has accepted while each pod existed, by the UID of the pod. It stays accepted
   * after the consent ends, because the operator may act on the consent later.
   */
  private final Map<String, AcceptedLosses> accepted = new TreeMap<>();

  /**
   * The UIDs of the pods that existed while the user gave up the whole namespace. It was a cache,
   * or the user accepted a removal or a hibernation that discards all its records.
   */
  private final Set<String> givenUp = new TreeSet<>();

  /** What the annotation accepts. A later spec change ends this consent. */
  private AcceptedLosses current;

  private boolean givesUpNamespace;

  UserConsent(ObjectStore store, String namespace) {
    this.namespace = namespace;
    this.store = store;
    this.current = AcceptedLosses.none(namespace);
  }

  void changed(StoreChange change) {
    if (change.isOf(Kinds.CLUSTER) && change.by() == StoreWriter.USER) {
      read(change.before(), change.after());
    }
    if (!givesUpNamespace && current.entries().isEmpty()) {
      return;
    }
    for (StoredObject pod : store.list(Kinds.POD)) {
      accepted.merge(pod.uid().text(), current, AcceptedLosses::and);
      if (givesUpNamespace) {
        givenUp.add(pod.uid().text());
      }
    }
  }

  private void read(StoredObject before, StoredObject cluster) {
    Optional<String> value = cluster.annotation(DataLossOverride.ANNOTATION);
    if (!value.equals(before.annotation(DataLossOverride.ANNOTATION))) {
      current =
          value
              .map(text -> AcceptedLosses.in(text, namespace))
              .orElse(AcceptedLosses.none(namespace));
    } else if (cluster.generation() != before.generation()) {
      current = AcceptedLosses.none(namespace);
    }
    JsonObject lifecycle = cluster.spec().map("lifecycle");
    givesUpNamespace =
        lifecycle.list("cacheNamespaces").texts().contains(namespace)
            || (current.discardedRecords()
                && (lifecycle.isTrue("hibernated") || !isInSpec(cluster)));
  }

  private boolean isInSpec(StoredObject cluster) {
    return ServerConfig.namespaceNames(ExpectedState.spec(cluster)).contains(namespace);
  }

  /** Returns what the user has accepted while this pod existed. */
  AcceptedLosses acceptedFor(StoredObject pod) {
    return accepted.getOrDefault(pod.uid().text(), AcceptedLosses.none(namespace));
  }

  /**
   * Returns whether the user accepts the loss of the records that are only on this pod.
   *
   * @param followsFromFailure whether the records would have other replicas, had nothing failed. A
   *     consent to what the change itself discards does not cover such a loss
   */
  boolean coversRecordsOn(StoredObject pod, boolean followsFromFailure) {
    AcceptedLosses losses = acceptedFor(pod);
    return givenUp.contains(pod.uid().text())
        || losses.recordsOnlyOn(pod.key().name())
        || (!followsFromFailure && (losses.discardedRecords() || losses.unreplicatedWrites()));
  }

  /** Returns whether the present consent covers records that were lost with these pods. */
  boolean coversLossWith(List<String> pods) {
    return givesUpNamespace
        || current.discardedRecords()
        || current.unreplicatedWrites()
        || pods.stream().anyMatch(current::recordsOnlyOn);
  }
}
