package io.acko.domain.disruption.facts;

import io.acko.domain.failure.Reading;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.state.storage.NamespaceStorage;
import io.acko.domain.state.storage.StorageLocation;
import io.acko.domain.status.DisruptionState;
import io.acko.domain.status.StableClusterSnapshot;
import io.acko.domain.status.StorageSnapshot;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Remembers in which data file each of the {@link RecordHolders} has its records.
 *
 * <p>The specs do not show that. During the rename of a data file, some pods have their records in
 * the old file and some in the new one. If the user then reverts the rename, a pod returns to its
 * old file, which lacks every write since the rename.
 *
 * <p>One file stands for all files of a namespace, because the operator rejects an edit that keeps
 * only some of them.
 */
public final class HolderFiles {
  private HolderFiles() {}

  /** Returns the {@link StorageSnapshot#dataFiles} of these members. */
  public static SortedMap<String, String> of(SafetyContext context, List<String> members) {
    SortedMap<String, String> files = new TreeMap<>();
    members.forEach(name -> context.pod(name).ifPresent(pod -> files.putAll(ofPod(context, pod))));
    return files;
  }

  /** A server keeps its files while it runs, even if no spec describes them any more. */
  private static SortedMap<String, String> ofPod(SafetyContext context, ObservedPod pod) {
    return history(context)
        .filter(snapshot -> hasServerOf(snapshot, pod))
        .map(snapshot -> snapshot.storage().dataFilesOf(List.of(pod.name())))
        .filter(files -> !files.isEmpty())
        .findFirst()
        .orElseGet(() -> configured(context, pod.name()));
  }

  private static boolean hasServerOf(StableClusterSnapshot snapshot, ObservedPod pod) {
    String container = snapshot.storage().containers().get(pod.name());
    return snapshot.pods().containsValue(pod.uid())
        && pod.containers().containerRunId().filter(id -> id.equals(container)).isPresent();
  }

  private static SortedMap<String, String> configured(SafetyContext context, String pod) {
    SortedMap<String, String> files = new TreeMap<>();
    for (NamespaceStorage one : new SuccessorStorage(context, pod).running().orElse(List.of())) {
      files.put(StorageSnapshot.fileKey(pod, one.name()), onPvcs(one).findFirst().orElse(""));
    }
    return files;
  }

  /** Returns the last stable cluster and the later holders. */
  static Stream<StableClusterSnapshot> history(SafetyContext context) {
    DisruptionState state = context.operatorState().disruption();
    return Stream.concat(state.lastStable().stream(), state.holders().stream());
  }

  /** Returns the file that the snapshot records for a namespace of the pod. */
  static Optional<String> recorded(StableClusterSnapshot snapshot, String pod, String namespace) {
    return Optional.ofNullable(
        snapshot.storage().dataFiles().get(StorageSnapshot.fileKey(pod, namespace)));
  }

  /**
   * Returns whether the pod of this name reads the file when its server starts. A pod whose server
   * has not started yet may still get the configuration of the spec.
   */
  static Reading<Boolean> isReadBy(
      SafetyContext context, String pod, String namespace, String file) {
    SuccessorStorage storage = new SuccessorStorage(context, pod);
    boolean specReads = reads(storage.desired(), namespace, file);
    Optional<ObservedPod> staying = context.pod(pod).filter(one -> !one.terminating());
    // No server starts without a namespace, as after a manual edit that has damaged the ConfigMap.
    // Such a pod opens no file, so the spec decides which file its successor reads.
    Optional<Boolean> podReads =
        staying
            .flatMap(_ -> storage.running())
            .filter(all -> !all.isEmpty())
            .map(all -> reads(all, namespace, file));
    Reading<Boolean> unknown = new Reading.Unknown<>("the storage of the namespace is changing");
    if (podReads.isEmpty()) {
      return specReads ? new Reading.Known<>(true) : unknown;
    }
    boolean hasStarted = staying.orElseThrow().server() != ServerContainerState.ABSENT;
    return hasStarted || podReads.get() == specReads
        ? new Reading.Known<>(podReads.get())
        : unknown;
  }

  /** Returns whether a server with this storage finds the records in the file. */
  static boolean reads(List<NamespaceStorage> storage, String namespace, String file) {
    return NamespaceStorage.named(storage, namespace)
        .filter(one -> one.lossOnRestart().isEmpty() && onPvcs(one).anyMatch(file::equals))
        .isPresent();
  }

  private static Stream<String> onPvcs(NamespaceStorage storage) {
    return storage.files().stream().filter(StorageLocation::isOnPvc).map(StorageLocation::text);
  }
}
