package io.acko.domain.disruption.tracking;

import io.acko.domain.api.PersistedKey;
import io.acko.domain.disruption.facts.OrphanNodes;
import io.acko.domain.disruption.facts.OutdatedServers;
import io.acko.domain.disruption.facts.SafetyContext;
import io.acko.domain.disruption.records.FormedCluster;
import io.acko.domain.disruption.records.NamespaceRecords;
import io.acko.domain.disruption.records.StoreInspection;
import io.acko.domain.json.JsonDigest;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedContents;
import io.acko.domain.observation.ObservedNamespace;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.state.storage.ClusterPvcs;
import io.acko.domain.state.topology.SurplusRecords;
import io.acko.domain.status.DeleteHistory;
import io.acko.domain.status.DeleteHistory.Report;
import io.acko.domain.status.KnownDeletes;
import io.acko.domain.status.RecordedServer;
import io.acko.domain.status.Store;
import io.acko.domain.status.Truncation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Remembers which pods may have deleted records in their files, and reports each start of a server
 * from such files. It also reports a server that rejoins after a network partition, because that
 * server has missed the deletes of the others.
 *
 * <p>Only the master of a record counts its delete, but every pod may have an old copy. One counted
 * delete or truncation therefore marks all pods, and each stays marked until it has started empty.
 */
final class DeleteTracker {
  /** A running operator sees a new server within this time. */
  private static final Duration JUST_STARTED = Duration.ofSeconds(30);

  private final SafetyContext facts;
  private final NamespaceRecords records;
  private final KnownDeletes before;

  /** The responding servers that store the Aerospike namespace in files or devices, by pod name. */
  private final SortedMap<String, ObservedContents> servers = new TreeMap<>();

  private final SortedMap<String, Store> stores;

  /** The pods that this observation first shows to have started from a marked store. */
  private final List<String> started = new ArrayList<>();

  /** The pods whose running servers this observation first shows in the cluster again. */
  private final List<String> rejoined = new ArrayList<>();

  /** The marked stores from which a server may have started unobserved, by pod name. */
  private final SortedMap<String, Store> unseen = new TreeMap<>();

  private DeleteTracker(SafetyContext facts, NamespaceRecords records, KnownDeletes before) {
    this.facts = facts;
    this.records = records;
    this.before = before;
    this.stores = new TreeMap<>(before.stores());
    for (ObservedPod pod : facts.observed().pods()) {
      records
          .reports()
          .of(pod.name())
          .map(ObservedNamespace::storage)
          .filter(storage -> storage.files() + storage.devices() > 0)
          .ifPresent(storage -> servers.put(pod.name(), storage.contents()));
    }
  }

  /**
   * Returns the updated history.
   *
   * @param facts the new observation, with a history that has not replaced any store yet
   */
  static DeleteHistory track(SafetyContext facts) {
    ClusterResource resource = facts.observed().resource();
    if (resource.lifecycle().keepsOnRestart()) {
      return DeleteHistory.NONE;
    }
    DeleteHistory before = facts.operatorState().disruption().deletes();
    Optional<Report> report = before.report().flatMap(one -> stillOpen(one, resource));
    SortedMap<String, KnownDeletes> namespaces = new TreeMap<>();
    for (NamespaceRecords records : facts.records().all()) {
      String name = records.name();
      if (!resource.lifecycle().cacheNamespaces().contains(name)) {
        DeleteTracker tracker =
            new DeleteTracker(
                facts, records, before.namespaces().getOrDefault(name, KnownDeletes.NONE));
        namespaces.put(name, tracker.update());
        report = Stream.concat(report.stream(), tracker.report().stream()).reduce(Report::and);
      }
    }
    namespaces.values().removeIf(KnownDeletes::isEmpty);
    return new DeleteHistory(namespaces, report);
  }

  private static Optional<Report> stillOpen(Report report, ClusterResource resource) {
    String acknowledged =
        resource.annotations().get(PersistedKey.ACKNOWLEDGE_DELETED_RECORDS.key());
    List<String> namespaces =
        report.namespaces().stream()
            .filter(name -> !resource.lifecycle().cacheNamespaces().contains(name))
            .toList();
    return report.id().equals(acknowledged) || namespaces.isEmpty()
        ? Optional.empty()
        : Optional.of(new Report(namespaces, report.pods(), report.id()));
  }

  private KnownDeletes update() {
    SortedMap<String, Long> counts = counts();
    boolean hasCountedDeletes = !before.counts().entrySet().containsAll(counts.entrySet());
    if (hasCountedDeletes) {
      podsWithFiles().forEach(pod -> stores.computeIfAbsent(pod, this::storeAtDelete));
    }
    List.copyOf(stores.keySet()).forEach(pod -> followServer(pod, hasCountedDeletes));
    unseen.putAll(UnseenStarts.of(facts, records, before.stores()));
    if (!counts.isEmpty() && stores.keySet().containsAll(podsWithFiles())) {
      counts.clear();
    }
    return new KnownDeletes(
        stores,
        counts,
        followPartitions(),
        TruncationTracker.track(before.replay(), records.reports(), started));
  }

  /** Returns the pods that are apart, and notes those that have rejoined. */
  private List<String> followPartitions() {
    List<FormedCluster> clusters = FormedCluster.allOf(facts.observed());
    List<String> apart = new ArrayList<>();
    stores.forEach(
        (pod, store) -> {
          boolean wasApart =
              before.apart().contains(pod)
                  && !hasNewServer(pod, before.stores().getOrDefault(pod, store));
          if (wasApart && clusters.size() == 1 && clusters.getFirst().pods().contains(pod)) {
            rejoined.add(pod);
          } else if (wasApart || (isOutside(pod, clusters) && hasServed(pod, store))) {
            apart.add(pod);
          }
        });
    return apart;
  }

  /**
   * In a split, only the smaller side counts as outside. While a cluster changes, some nodes report
   * the old one, which is then not fully observed.
   */
  private static boolean isOutside(String pod, List<FormedCluster> clusters) {
    int own =
        clusters.stream()
            .filter(one -> one.pods().contains(pod))
            .mapToInt(one -> one.pods().size())
            .sum();
    return clusters.stream().anyMatch(one -> !one.pods().contains(pod) && one.pods().size() >= own)
        && clusters.stream().allMatch(FormedCluster::isFullyObserved);
  }

  /** Returns whether the server still runs, and is not merely waiting for its first cluster. */
  private boolean hasServed(String pod, Store store) {
    return !inspect(pod, store).fate().hasStopped()
        && !facts.node(pod).map(OrphanNodes::hasNeverJoined).is(true);
  }

  /** Returns the counts above 0. A server that does not respond keeps its last count. */
  private SortedMap<String, Long> counts() {
    SortedMap<String, Long> counts = new TreeMap<>(before.counts());
    counts.keySet().retainAll(podsWithFiles());
    servers.forEach((pod, contents) -> counts.put(pod, count(contents)));
    counts.values().removeIf(count -> count == 0);
    return counts;
  }

  /** Returns a number that grows with each delete and each truncation. */
  private static long count(ObservedContents contents) {
    return contents.deletes()
        + (contents.truncated() ? 1 : 0)
        + contents.truncations().known().stream()
            .flatMap(all -> all.inEffect().stream())
            .mapToLong(Truncation::time)
            .sum();
  }

  /**
   * Includes the pods that are away, unless they are known to have no files. A pod that runs
   * without the namespace counts too, because it finds its old files if the removal is reverted.
   */
  private List<String> podsWithFiles() {
    List<String> pods = new ArrayList<>(servers.keySet());
    records.history().stores().keySet().stream()
        .filter(pod -> facts.node(pod).known().isEmpty())
        .forEach(pods::add);
    if (!servers.isEmpty()) {
      facts.observed().pods().stream()
          .map(ObservedPod::name)
          .filter(this::lacksNamespace)
          .forEach(pods::add);
    }
    return pods;
  }

  private boolean lacksNamespace(String pod) {
    return records.reports().podsThatMayHaveIt(List.of(pod)).isEmpty();
  }

  /**
   * A server may have restarted since the delete, so its store from the history counts. That is not
   * so if an earlier observation has already shown the restart.
   */
  private Store storeAtDelete(String pod) {
    return records
        .inspect(pod)
        .filter(inspection -> !inspection.hasRejoined())
        .map(StoreInspection::store)
        .orElseGet(() -> presentStore(pod));
  }

  /**
   * Judges the start of a new server, once that server responds and so has loaded its files.
   *
   * @param hasCountedDeletes whether the servers have counted a delete that the history may lack
   */
  private void followServer(String name, boolean hasCountedDeletes) {
    Store store = withEvidence(name, Objects.requireNonNull(stores.get(name)));
    stores.put(name, store);
    Optional<ObservedPod> pod = facts.pod(name);
    if (pod.isEmpty()) {
      if (isDiscarded(name, store)) {
        stores.remove(name);
      }
      return;
    }
    if (facts.node(name).known().isEmpty() || isRefillUndecided(name) || mayStartAgain(name)) {
      return;
    }
    if (!hasNewServer(name, store)) {
      // The kubelet can report the container later than the server responds.
      boolean lacksContainer = store.server().container().isEmpty();
      stores.put(name, lacksContainer ? store.withServer(serverOf(pod.get())) : store);
    } else if (lacksNamespace(name) || mayHaveUnusedFile(name, store)) {
      // A reverted edit returns to the old file, so the pod stays marked.
      if (servers.containsKey(name)
          && !SurplusRecords.hasStartedEmpty(facts.observed(), name, records.name())) {
        started.add(name);
      }
      stores.put(name, presentStore(name));
    } else if (!servers.containsKey(name)) {
      stores.remove(name);
    } else if ((inspect(name, store).mayHaveBeenLoaded()
            || wasRestartedAfterRefill(pod.get(), store))
        && !hasOnlyStartedEmpty(name)) {
      started.add(name);
      stores.put(name, presentStore(name));
    } else if (hasCountedDeletes && hasServedUnobserved(name)) {
      stores.put(name, presentStore(name));
    } else {
      stores.remove(name);
    }
  }

  /**
   * An emptied store proves an empty start only for the first server of the new pod. That server
   * can receive records and crash before the operator has recorded it.
   */
  private static boolean wasRestartedAfterRefill(ObservedPod pod, Store store) {
    return store.emptied()
        && !pod.uid().equals(store.server().pod())
        && pod.containers().restarts() > 0;
  }

  /** Returns whether the pod has the PVCs of the store, but uses another file on them, or none. */
  private boolean mayHaveUnusedFile(String name, Store store) {
    Store present = presentStore(name);
    return !Collections.disjoint(store.pvcs().values(), present.pvcs().values())
        && store.file().isPresent()
        && present.file().isPresent()
        && !(servers.containsKey(name) && present.file().equals(store.file()));
  }

  private boolean hasNewServer(String name, Store store) {
    return facts.node(name).known().isPresent()
        && facts
            .pod(name)
            .filter(pod -> serverOf(pod).isOtherProcessThan(store.server()))
            .isPresent();
  }

  private static RecordedServer serverOf(ObservedPod pod) {
    return new RecordedServer(pod.uid(), pod.containers().containerRunId());
  }

  /**
   * A server tells only of its own start. If the operator has missed the starts of several pods,
   * their earlier servers may have stopped together and loaded their files.
   */
  private boolean hasOnlyStartedEmpty(String pod) {
    return SurplusRecords.hasStartedEmpty(facts.observed(), pod, records.name())
        && before.stores().entrySet().stream()
                .filter(one -> hasNewServer(one.getKey(), one.getValue()))
                .count()
            <= 1;
  }

  /** Returns whether some of the counted deletes may be from after the start of this server. */
  private boolean hasServedUnobserved(String pod) {
    return Objects.requireNonNull(servers.get(pod)).deletes() > 0
        || !facts
            .node(pod)
            .flatMap(node -> node.host().uptime())
            .map(time -> time.compareTo(JUST_STARTED) < 0)
            .is(true);
  }

  /** The history may drop an emptied store before the pod's next server responds. */
  private Store withEvidence(String pod, Store store) {
    Store inHistory = records.history().stores().get(pod);
    return inHistory != null && inHistory.emptied() && isOfSamePod(inHistory, store)
        ? store.asEmptied()
        : store;
  }

  private static boolean isOfSamePod(Store one, Store other) {
    return one.server().pod().equals(other.server().pod());
  }

  /** A PVC that a scale-down has left behind can be used again. */
  private boolean isDiscarded(String pod, Store store) {
    return !records.history().stores().containsKey(pod)
        && ClusterPvcs.of(facts.observed()).all().stream()
            .noneMatch(pvc -> store.pvcs().containsValue(pvc.object().uid()));
  }

  /** Such a server has given its records to no one, and the operator may restart it first. */
  private boolean mayStartAgain(String pod) {
    return OutdatedServers.hasLoadedInVain(facts, pod, records.name());
  }

  /** The server can respond before the pod shows what its init container has done. */
  private boolean isRefillUndecided(String pod) {
    return facts
        .operatorState()
        .disruption()
        .refill()
        .filter(refill -> refill.pod().equals(pod) && refill.isUndecided())
        .isPresent();
  }

  private StoreInspection inspect(String pod, Store store) {
    return new StoreInspection(facts.observed(), facts.operatorState(), records.name(), pod, store);
  }

  private Store presentStore(String pod) {
    return Objects.requireNonNull(
        StoreTracker.presentStores(facts.observed(), records, List.of(pod)).get(pod));
  }

  private Optional<Report> report() {
    SortedMap<String, Store> loaded = new TreeMap<>(unseen);
    started.forEach(pod -> loaded.put(pod, Objects.requireNonNull(stores.get(pod))));
    String identity =
        Stream.concat(
                loaded.values().stream()
                    .map(Store::server)
                    .map(server -> server.pod().text() + " " + server.container().orElse("")),
                rejoined.stream().flatMap(pod -> facts.observed().clusterKey(pod).known().stream()))
            .collect(Collectors.joining("\n"));
    List<String> pods = Stream.concat(loaded.keySet().stream(), rejoined.stream()).toList();
    return pods.isEmpty()
        ? Optional.empty()
        : Optional.of(new Report(List.of(records.name()), pods, JsonDigest.of(identity)));
  }
}
