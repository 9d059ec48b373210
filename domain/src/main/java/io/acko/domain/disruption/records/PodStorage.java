package io.acko.domain.disruption.records;

import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.failure.Reading;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.Rack;
import io.acko.domain.state.storage.EarlierConfigurations;
import io.acko.domain.state.storage.EarlierConfigurations.Entry;
import io.acko.domain.state.storage.NamespaceStorage;
import io.acko.domain.state.storage.StorageLocation;
import io.acko.domain.state.storage.SupersededStorage;
import io.acko.domain.state.topology.PodFailures;
import io.acko.domain.state.topology.RackTopology;
import io.acko.domain.status.Store;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The storage with which one pod runs, and the storage that the specs give a pod of its name. They
 * can all differ. During the rename of a data file, some pods have the old file and some the new
 * one. If the user then reverts the rename, a pod returns to its old file.
 */
public record PodStorage(ObservedCluster observed, String pod) {
  /**
   * Returns the storage with which the pod runs, or which holds its records while its server has
   * not started. The result is empty if that is unknown.
   */
  public Optional<List<NamespaceStorage>> running() {
    Optional<ObservedPod> found = observed.pod(pod);
    if (found.isEmpty()) {
      return Optional.empty();
    }
    Optional<Entry> earlier = found.filter(one -> !one.hasRunServer()).flatMap(_ -> earlier());
    if (earlier.isPresent()) {
      return earlier.flatMap(this::storageIn);
    }
    List<ClusterSpec> specs = List.of(appliedSpec(), observed.spec());
    return specs.stream()
        .filter(spec -> PodFailures.hasRevision(found.get(), spec, observed.names()))
        .findFirst()
        .or(() -> specs.stream().filter(spec -> hasFilesOf(found.get(), spec)).findFirst())
        .map(this::storageIn)
        .or(() -> SupersededStorage.of(observed, found.get()));
  }

  /** Returns whether the pod has the configuration file of the spec, on the same volumes. */
  private boolean hasFilesOf(ObservedPod found, ClusterSpec spec) {
    ObjectNames names = observed.names();
    return spec.rack(found.rack())
        .filter(rack -> ServerConfig.of(spec, rack).hash(names).equals(found.runningHash()))
        .filter(rack -> !NamespaceStorage.isOnOtherVolumes(found, spec, rack, names))
        .isPresent();
  }

  /** Returns the storage that the spec gives the pod. */
  public List<NamespaceStorage> desired() {
    return storageIn(observed.spec());
  }

  /**
   * Returns whether a repair leaves the pod on its earlier storage. That is so if no server has run
   * in the pod, because the new storage then cannot be the cure.
   */
  public boolean isKeptInRepair() {
    return observed.pod(pod).filter(ObservedPod::hasRunServer).isEmpty()
        && earlier().filter(Entry::isKept).isPresent();
  }

  /** Returns the storage with which the pod would start if it were recreated now. */
  private List<NamespaceStorage> ofNewPod() {
    return earlier().filter(Entry::isKept).flatMap(this::storageIn).orElseGet(this::desired);
  }

  private Optional<Entry> earlier() {
    return RackTopology.of(observed).statefulSets().stream()
        .flatMap(set -> EarlierConfigurations.of(observed, set.id()).of(pod).stream())
        .findFirst();
  }

  /** Returns the storage in the last spec that was rolled out completely. */
  public List<NamespaceStorage> applied() {
    return storageIn(appliedSpec());
  }

  /** Returns the {@link Store#file} of the running pod. */
  public Optional<String> fileOf(String namespace) {
    return running()
        .flatMap(all -> NamespaceStorage.named(all, namespace))
        .map(storage -> filesOnPvcs(storage).findFirst().orElse(""));
  }

  /** Returns whether the pod is known to run a configuration without this namespace. */
  public boolean lacks(String namespace) {
    return running().filter(all -> NamespaceStorage.named(all, namespace).isEmpty()).isPresent();
  }

  /**
   * Returns whether the pod of this name reads the file when its server starts. A pod whose server
   * has not started yet may still get the configuration of a new pod.
   */
  Reading<Boolean> readsAtNextStart(String namespace, String file) {
    boolean newPodReads = reads(ofNewPod(), namespace, file);
    Optional<ObservedPod> staying = observed.pod(pod).filter(one -> !one.terminating());
    // No server starts without a namespace, as after a manual edit that has damaged the ConfigMap.
    // Such a pod opens no file, so the spec decides which file its successor reads.
    Optional<Boolean> podReads =
        staying
            .flatMap(_ -> running())
            .filter(all -> !all.isEmpty())
            .map(all -> reads(all, namespace, file));
    Reading<Boolean> unknown = new Reading.Unknown<>("the storage of the namespace is changing");
    if (podReads.isEmpty()) {
      return newPodReads ? new Reading.Known<>(true) : unknown;
    }
    boolean hasStarted = staying.orElseThrow().server() != ServerContainerState.ABSENT;
    return hasStarted || podReads.get() == newPodReads
        ? new Reading.Known<>(podReads.get())
        : unknown;
  }

  /** Returns whether a server with this storage finds the records in the file. */
  public static boolean reads(List<NamespaceStorage> storage, String namespace, String file) {
    return NamespaceStorage.named(storage, namespace)
        .filter(one -> one.lossOnRestart().isEmpty() && filesOnPvcs(one).anyMatch(file::equals))
        .isPresent();
  }

  private static Stream<String> filesOnPvcs(NamespaceStorage storage) {
    return storage.files().stream().filter(StorageLocation::isOnPvc).map(StorageLocation::text);
  }

  private List<NamespaceStorage> storageIn(ClusterSpec spec) {
    return NamespaceStorage.of(spec, spec.rackOr(rack()), observed.names());
  }

  private Optional<List<NamespaceStorage>> storageIn(Entry earlier) {
    return earlier.storage(observed.spec().storageOf(rack()));
  }

  private Rack rack() {
    return observed
        .pod(pod)
        .map(found -> observed.resource().rack(found.rack()))
        .orElseGet(() -> RackTopology.of(observed).rackOf(pod));
  }

  private ClusterSpec appliedSpec() {
    return observed.resource().appliedSpec().orElse(observed.spec());
  }
}
