package io.acko.domain.disruption.records;

import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.failure.Reading;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.Uid;
import io.acko.domain.state.storage.ClusterPvcs;
import io.acko.domain.state.storage.LostLocalPvcs;
import io.acko.domain.state.storage.NamespaceStorage;
import io.acko.domain.state.storage.NonPersistentNamespaces;
import io.acko.domain.status.Disruption;
import io.acko.domain.status.PersistedOperatorState;
import io.acko.domain.status.Store;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Compares one recorded {@link Store} with the present pod, PVCs and configuration, to find out
 * whether it still has its records.
 *
 * @param pod the name of the store's pod
 */
public record StoreInspection(
    ObservedCluster observed,
    PersistedOperatorState operatorState,
    String namespace,
    String pod,
    Store store) {
  /** Returns what has become of the server that had the store. */
  public ServerFate fate() {
    return ServerFate.of(observed, operatorState, pod, store.server());
  }

  /** Returns whether an earlier observation has shown the pod's present server in a cluster. */
  public boolean hasRejoined() {
    return store.rejoined().isPresent()
        && observed
            .pod(pod)
            .flatMap(one -> one.containers().containerRunId())
            .equals(store.rejoined());
  }

  /**
   * Returns whether a server that had rejoined on this store has crashed, and may have lost records
   * that their senders have dropped.
   */
  public boolean mayHaveLostMigratedRecords() {
    return store.peersMayDropCopies()
        && !hasRejoined()
        && observed.pod(pod).filter(ObservedPod::hasFailedContainer).isPresent();
  }

  StoreState state() {
    if (store.emptied() || (!podRunsUnchanged() && (hasLostPvc() || wasRemovedWhileBroken()))) {
      return StoreState.GONE;
    }
    if (!fate().hasStopped()) {
      return StoreState.CURRENT;
    }
    Reading<Boolean> findsRecords = nextServerFindsRecords();
    if (findsRecords.is(false)) {
      return StoreState.GONE;
    }
    // A cluster resumes from a hibernation with the storage that it had, whatever the spec says.
    boolean keepsFiles = findsRecords.is(true) || operatorState.hibernation().isPresent();
    return keepsFiles && !waitsWithoutData() && removal().isEmpty()
        ? StoreState.BEHIND
        : StoreState.UNKNOWN;
  }

  /** Returns whether a later server, which now runs in the pod, may have read the store's files. */
  public boolean mayHaveBeenLoaded() {
    Optional<NamespaceStorage> storage =
        new PodStorage(observed, pod)
            .running()
            .flatMap(all -> NamespaceStorage.named(all, namespace));
    if (store.emptied()
        || hasStartedWithoutData()
        || storage.filter(NamespaceStorage::startsEmpty).isPresent()) {
      return false;
    }
    // Even an emptyDir outlives a crash of the server.
    if (observed.pod(pod).filter(one -> one.uid().equals(store.server().pod())).isPresent()) {
      return true;
    }
    // Nothing shows whether a hostPath still has the file.
    return store.hasFileOnPvc()
        ? state() != StoreState.GONE
        : storage.map(NamespaceStorage::canRestoreDeletedRecords).orElse(true);
  }

  /** A running server keeps its records, even if the deletion of its PVC has begun. */
  private boolean podRunsUnchanged() {
    return samePod().filter(ObservedPod::isServerStarted).isPresent();
  }

  private Optional<ObservedPod> samePod() {
    return observed
        .pod(pod)
        .filter(one -> one.uid().equals(store.server().pod()) && !one.terminating());
  }

  /**
   * The PVCs of a member that a scale-down has removed stay until the other nodes have its records.
   * The operator has given up those of a pod that was not a member.
   */
  private boolean wasRemovedWhileBroken() {
    return removal().filter(entry -> !entry.wasReady()).isPresent();
  }

  private Optional<Disruption> removal() {
    return operatorState.journal().scaleDown().filter(entry -> entry.pods().containsKey(pod));
  }

  private boolean hasLostPvc() {
    return Stream.concat(replacedPvcs(), unusablePvcs()).anyMatch(this::hasDataOfNamespace);
  }

  /** Returns the PVCs that were deleted, unless a new PVC has got the volume back. */
  private Stream<String> replacedPvcs() {
    return store.pvcs().entrySet().stream()
        .filter(pvc -> !exists(pvc.getKey(), pvc.getValue()))
        .map(Map.Entry::getKey)
        .filter(name -> pvcsWithRetainedVolume().noneMatch(name::equals));
  }

  private boolean exists(String pvc, Uid uid) {
    return observed
        .object(new ObjectRef(ObjectKind.PERSISTENT_VOLUME_CLAIM, pvc))
        .filter(now -> now.uid().equals(uid))
        .isPresent();
  }

  /** Returns whether a PVC of the pod was recreated, and has got its former volume back. */
  public boolean hasRetainedVolume() {
    return pvcsWithRetainedVolume().findAny().isPresent();
  }

  private Stream<String> pvcsWithRetainedVolume() {
    return ClusterPvcs.of(observed).all().stream()
        .filter(
            pvc -> {
              Uid earlier = store.pvcs().get(pvc.object().ref().name());
              return earlier != null && pvc.hasDataOf(earlier, observed);
            })
        .map(pvc -> pvc.object().ref().name());
  }

  /** Returns the PVCs that still exist, but on which no server will start again. */
  private Stream<String> unusablePvcs() {
    Optional<ObservedPod> present = observed.pod(pod);
    if (samePod().isPresent() || present.filter(ObservedPod::isServerStarted).isPresent()) {
      return Stream.empty();
    }
    return Stream.concat(
            present.stream().flatMap(one -> LostLocalPvcs.of(observed, one).stream()),
            ClusterPvcs.of(observed).beingDeleted(pod).stream())
        .map(pvc -> pvc.object().ref().name());
  }

  private boolean hasDataOfNamespace(String pvc) {
    return observed
        .resource()
        .desiredAndAppliedSpecs()
        .flatMap(spec -> NamespaceStorage.of(spec, observed.names()))
        .filter(storage -> storage.name().equals(namespace))
        .flatMap(storage -> storage.files().stream())
        .anyMatch(file -> ObjectNames.pvc(file.volume(), pod).name().equals(pvc));
  }

  /**
   * Returns whether the next server of the pod reads the store's records. If the spec changes the
   * storage, the answer is unknown until the pod shows which configuration it has.
   */
  private Reading<Boolean> nextServerFindsRecords() {
    ClusterSpec desired = observed.spec();
    ClusterSpec applied = observed.resource().appliedSpec().orElse(desired);
    ObjectNames names = observed.names();
    boolean outlivesServer =
        store.hasFileOnPvc()
            ? keepsRecords(applied) || keepsRecords(desired)
            : store.file().isEmpty() && !losesRecords(applied);
    if (!outlivesServer) {
      return new Reading.Known<>(false);
    }
    if (store.file().isPresent() && ServerConfig.namespaceNames(desired).contains(namespace)) {
      return new PodStorage(observed, pod).readsAtNextStart(namespace, store.file().get());
    }
    boolean isChanging =
        losesRecords(desired)
            || NonPersistentNamespaces.changed(applied, desired, names).containsKey(namespace);
    return isChanging
        ? new Reading.Unknown<>("the history lacks the data files of the pod")
        : new Reading.Known<>(true);
  }

  private boolean keepsRecords(ClusterSpec spec) {
    return NonPersistentNamespaces.survivesRestart(spec, observed.names(), namespace);
  }

  private boolean losesRecords(ClusterSpec spec) {
    return NonPersistentNamespaces.causes(spec, observed.names()).containsKey(namespace);
  }

  /**
   * Returns whether the pod has found a data file missing or a device empty, and waits for the
   * other pods. The cluster does not give up the records of such a pod, because its disk may only
   * be unmounted.
   */
  public boolean waitsWithoutData() {
    return hasReportedMissingData() && !hasStarted();
  }

  /**
   * Returns whether the pod's server has started although its data was missing. The operator cannot
   * see that in the PVC, which stays the same if a machine with local disks is stopped and started.
   */
  public boolean hasStartedWithoutData() {
    return hasReportedMissingData() && hasStarted();
  }

  /** A store that has the pod's current container was recorded after the report. */
  private boolean hasReportedMissingData() {
    Optional<String> known = store.server().container();
    return !store.emptied()
        && observed
            .pod(pod)
            .map(ObservedPod::containers)
            .filter(ObservedPod.Containers::reportedMissingData)
            .filter(now -> known.isEmpty() || !now.containerRunId().equals(known))
            .isPresent();
  }

  private boolean hasStarted() {
    return observed.pod(pod).filter(one -> one.server().isServing()).isPresent()
        || observed.node(pod).known().isPresent();
  }
}
