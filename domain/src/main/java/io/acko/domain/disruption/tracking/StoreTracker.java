package io.acko.domain.disruption.tracking;

import io.acko.domain.disruption.facts.SafetyContext;
import io.acko.domain.disruption.records.FormedCluster;
import io.acko.domain.disruption.records.NamespaceRecords;
import io.acko.domain.disruption.records.PodStorage;
import io.acko.domain.disruption.records.ServerFate;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.spec.Uid;
import io.acko.domain.state.storage.ClusterPvcs;
import io.acko.domain.state.storage.Pvc;
import io.acko.domain.status.NamespaceHistory;
import io.acko.domain.status.RecordedServer;
import io.acko.domain.status.Refill;
import io.acko.domain.status.Store;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Records the {@link Store} of a pod, and keeps the evidence about it that a later observation
 * would no longer show.
 */
final class StoreTracker {
  private StoreTracker() {}

  /** Returns the stores that these pods have now, by pod name. Missing pods are left out. */
  static SortedMap<String, Store> presentStores(
      ObservedCluster observed, NamespaceRecords records, List<String> pods) {
    SortedMap<String, Store> stores = new TreeMap<>();
    List<Pvc> pvcs = pods.isEmpty() ? List.of() : ClusterPvcs.of(observed).all();
    for (ObservedPod pod : observed.pods()) {
      if (pods.contains(pod.name())) {
        stores.put(pod.name(), presentStore(observed, records, pod, pvcs));
      }
    }
    return stores;
  }

  private static Store presentStore(
      ObservedCluster observed, NamespaceRecords records, ObservedPod pod, List<Pvc> allPvcs) {
    RecordedServer server = new RecordedServer(pod.uid(), pod.containers().containerRunId());
    SortedMap<String, Uid> pvcs = new TreeMap<>();
    allPvcs.stream()
        .filter(pvc -> pvc.pod().equals(pod.name()))
        .forEach(pvc -> pvcs.put(pvc.object().ref().name(), pvc.object().uid()));
    // A server keeps its files while it runs, even if no spec describes them any more.
    Optional<String> file =
        Optional.ofNullable(records.history().stores().get(pod.name()))
            .filter(earlier -> earlier.server().isSameProcessAs(server))
            .flatMap(Store::file)
            .or(() -> new PodStorage(observed, pod.name()).fileOf(records.name()));
    return new Store(server, pvcs, file, /* emptied= */ false);
  }

  /**
   * Marks the stores that a refill has emptied, and those whose pod has started without its data.
   * Neither fact would last, because the pod's next restart finds new, incomplete files.
   */
  static NamespaceHistory withEmptiedStores(SafetyContext facts, NamespaceRecords records) {
    Optional<String> refilled = newlyRefilledPod(facts, records.name());
    return records
        .history()
        .withEachStore(
            (pod, store) ->
                refilled.equals(Optional.of(pod))
                        || records.inspect(pod).orElseThrow().hasStartedWithoutData()
                    ? store.asEmptied()
                    : store);
  }

  /** A refill counts only once, because the pod's next store is not the one that it has emptied. */
  private static Optional<String> newlyRefilledPod(SafetyContext facts, String namespace) {
    Optional<Uid> known =
        facts
            .observed()
            .storedState()
            .disruption()
            .refill()
            .filter(Refill::hasEmptied)
            .map(Refill::previous);
    return facts
        .operatorState()
        .disruption()
        .refill()
        .filter(refill -> refill.hasEmptied() && refill.plan().namespaces().contains(namespace))
        .filter(refill -> !known.equals(Optional.of(refill.previous())))
        .map(Refill::pod);
  }

  /**
   * Records the restarted servers that are members of a cluster. {@link DataLossDetector} has then
   * judged their return, and a pod that joins later does not call that into question again.
   */
  static NamespaceHistory withRejoinedServers(SafetyContext facts, NamespaceRecords records) {
    List<List<String>> clusters =
        FormedCluster.allOf(facts.observed()).stream()
            .filter(FormedCluster::isFullyObserved)
            .map(FormedCluster::pods)
            .toList();
    List<String> stopped = records.stopped();
    return records
        .history()
        .withEachStore(
            (pod, store) ->
                clusters.stream()
                    .filter(members -> stopped.contains(pod) && members.contains(pod))
                    .findFirst()
                    .map(
                        members ->
                            store.withRejoined(
                                facts.pod(pod).flatMap(one -> one.containers().containerRunId()),
                                members.size() > records.reports().factor()))
                    .orElse(store));
  }

  /** Records how each server has stopped, or where it runs, while its pod still shows that. */
  static NamespaceHistory withStopEvidence(SafetyContext facts, NamespaceRecords records) {
    return records
        .history()
        .withEachStore(
            (pod, store) ->
                store.withServer(
                    ServerFate.withEvidence(
                        facts.observed(), facts.operatorState(), pod, store.server())));
  }
}
