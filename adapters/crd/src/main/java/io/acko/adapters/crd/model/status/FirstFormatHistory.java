package io.acko.adapters.crd.model.status;

import io.acko.domain.placement.Placements;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.NamespaceHistory;
import io.acko.domain.status.RecordedServer;
import io.acko.domain.status.Refill;
import io.acko.domain.status.Store;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Converts the history that version 0.1.0 has stored into a {@link NamespaceHistory} for each
 * Aerospike namespace.
 *
 * <p>That version kept up to two snapshots of whole pods:
 *
 * <ul>
 *   <li>{@code lastStable} had the members of the last stable cluster.
 *   <li>{@code holders} replaced it after a pod had joined, or after the cluster had recovered
 *       without a pod.
 * </ul>
 *
 * <p>A snapshot says that any {@code replicas} of its pods could have all copies of a record. Its
 * {@code sources} and {@code namespaceSources} could each have the only copy, which is a placement
 * with one copy.
 */
record FirstFormatHistory(
    Optional<StableSnapshotStatus> lastStable,
    Optional<StableSnapshotStatus> holders,
    Optional<Refill> refill) {
  /** Describes the fields that only version 0.1.0 writes. */
  static final String DESCRIPTION = "Written by version 0.1.0, and converted to namespaces.";

  /** Stood in the place of the UID of a PVC whose pod had started without its data files. */
  private static final String EMPTIED = "emptied";

  SortedMap<String, NamespaceHistory> convert() {
    SortedMap<String, NamespaceHistory> all = new TreeMap<>();
    for (Optional<StableSnapshotStatus> snapshot : List.of(lastStable, holders)) {
      snapshot.ifPresent(
          one -> one.replicas().keySet().forEach(name -> all.put(name, historyOf(name, one))));
    }
    all.values().removeIf(history -> history.stores().isEmpty());
    return all;
  }

  private NamespaceHistory historyOf(String name, StableSnapshotStatus latest) {
    SortedMap<String, Store> stores = storesIn(latest, name);
    Placements placements = placementsIn(latest, name);
    if (lastStable.isPresent() && lastStable.get().replicas().containsKey(name)) {
      SortedMap<String, Store> earlier = storesIn(lastStable.get(), name);
      if (isRecoveredWithTheOthers(name, lastStable.get())) {
        earlier.forEach((pod, store) -> stores.putIfAbsent(pod, store));
      } else {
        stores.putAll(earlier);
        int replicas = lastStable.get().replicas().getOrDefault(name, 1);
        placements = placements.remember(List.copyOf(stores.keySet()), replicas);
      }
    }
    return new NamespaceHistory(latest.clusterKey(), latest.startTime(), placements, stores);
  }

  /**
   * Version 0.1.0 recorded a recovery as soon as the replicated namespaces on PVCs had recovered. A
   * namespace with fewer replicas could then still have records on the absent pods.
   */
  private static boolean isRecoveredWithTheOthers(String name, StableSnapshotStatus stable) {
    int recovered =
        stable.replicas().entrySet().stream()
            .filter(one -> one.getValue() > 1 && mayBeOnPvcs(one.getKey(), stable))
            .mapToInt(Map.Entry::getValue)
            .min()
            .orElse(2);
    return stable.pods().size() == 1 || stable.replicas().getOrDefault(name, 1) >= recovered;
  }

  private static boolean mayBeOnPvcs(String name, StableSnapshotStatus snapshot) {
    return snapshot.pods().keySet().stream()
        .anyMatch(pod -> !fileOf(pod, name, snapshot).equals(Optional.of("")));
  }

  private static Placements placementsIn(StableSnapshotStatus snapshot, String name) {
    List<String> pods = podsWith(name, snapshot);
    List<String> sources =
        Stream.concat(
                snapshot.sources().stream(),
                snapshot.namespaceSources().getOrDefault(name, List.of()).stream())
            .filter(pods::contains)
            .toList();
    return Placements.of(sources, 1).remember(pods, snapshot.replicas().getOrDefault(name, 1));
  }

  /** A pod lacks a namespace if its data files are recorded, and none is for that namespace. */
  private static List<String> podsWith(String name, StableSnapshotStatus snapshot) {
    return snapshot.pods().keySet().stream()
        .filter(
            pod ->
                fileOf(pod, name, snapshot).isPresent()
                    || snapshot.dataFiles().keySet().stream()
                        .noneMatch(key -> key.startsWith(pod + "/")))
        .toList();
  }

  private static Optional<String> fileOf(String pod, String name, StableSnapshotStatus snapshot) {
    return Optional.ofNullable(snapshot.dataFiles().get(pod + "/" + name));
  }

  private SortedMap<String, Store> storesIn(StableSnapshotStatus snapshot, String name) {
    SortedMap<String, Store> stores = new TreeMap<>();
    podsWith(name, snapshot).forEach(pod -> stores.put(pod, storeOf(pod, name, snapshot)));
    return stores;
  }

  private Store storeOf(String pod, String name, StableSnapshotStatus snapshot) {
    RecordedServer server =
        new RecordedServer(
            new Uid(snapshot.pods().getOrDefault(pod, "")),
            Optional.ofNullable(snapshot.containers().get(pod)),
            snapshot.failed().contains(pod),
            Optional.ofNullable(snapshot.nodes().get(pod)));
    SortedMap<String, Uid> pvcs = new TreeMap<>();
    snapshot.pvcs().forEach((pvc, uid) -> pvcs.put(pvc, new Uid(uid)));
    pvcs.keySet().removeIf(pvc -> !pvc.endsWith("-" + pod));
    boolean isRefilled =
        refill
            .filter(one -> one.hasEmptied() && one.plan().namespaces().contains(name))
            .filter(one -> hasEmptiedSince(one, pod, server, snapshot))
            .isPresent();
    boolean isEmptied = isRefilled || pvcs.containsValue(new Uid(EMPTIED));
    return new Store(server, pvcs, fileOf(pod, name, snapshot), isEmptied);
  }

  /** A broken pod may have been recreated between the snapshot and its refill. */
  private static boolean hasEmptiedSince(
      Refill refill, String pod, RecordedServer server, StableSnapshotStatus snapshot) {
    return refill.previous().equals(server.pod())
        || (refill.pod().equals(pod)
            && refill.isInProgress()
            && refill.startTime().isAfter(snapshot.startTime()));
  }
}
