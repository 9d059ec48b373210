package io.acko.domain.disruption.facts;

import io.acko.domain.disruption.records.NamespaceRecords;
import io.acko.domain.disruption.records.PodStorage;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.spec.Uid;
import io.acko.domain.state.storage.ClusterPvcs;
import io.acko.domain.state.storage.LocalPvcs;
import io.acko.domain.state.storage.NamespaceStorage;
import io.acko.domain.state.storage.NonPersistentNamespaces;
import io.acko.domain.state.storage.Pvc;
import io.acko.domain.state.storage.StorageLocation;
import io.acko.domain.status.Store;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Compares the storage of one pod with the storage of its successor, which is the pod that the
 * StatefulSet creates in its place.
 *
 * <p>The comparison starts from the configuration that this pod runs. During the rename of a data
 * file, for example, a pod with the old name loses its records when it is replaced, and a pod with
 * the new name keeps them. If the user reverts the rename, it is the other way round.
 */
public record SuccessorStorage(SafetyContext context, String pod) {
  private static final String NAMESPACE = "the namespace ";
  private static final String REMOVED = "was removed from the spec";
  private static final String PVC_DELETED = "a PVC of the pod is being deleted";
  private static final String NOT_RECORDED =
      "the pod runs a configuration that is not recorded, so its data files are unknown";

  /**
   * Why the successor lacks the records in the pod's data files.
   *
   * @param edit the fields whose edit has caused this; empty if no edit has
   */
  record Cause(String text, Optional<String> edit) {}

  /**
   * Returns why the targets would not return with their records of a namespace; empty if they
   * would. A pod loses its records, for example, if the namespace is only in memory, if the data
   * files change, or if the PVC is deleted.
   */
  public static Optional<String> lossOnStop(SafetyContext context, String namespace) {
    return context.targetsReturn()
        ? context.targets().stream()
            .flatMap(pod -> new SuccessorStorage(context, pod).loss(namespace).stream())
            .findFirst()
        : Optional.of("the pod is removed");
  }

  /**
   * Returns why the successor would lack the pod's records of a namespace; empty if it has them.
   */
  Optional<String> loss(String namespace) {
    return lossByConfiguration(namespace)
        .or(
            () ->
                LocalPvcs.release(context.observed(), List.of(pod)).isEmpty()
                    ? Optional.empty()
                    : Optional.of("deleteLocalStorageOnRestart deletes the PVC"))
        .or(this::lossOfPvc);
  }

  /**
   * Like {@link #loss}, for a pod eviction. An eviction deletes no local PVC, and the successor
   * keeps the data files of this pod even if an edit of them is pending.
   */
  public Optional<String> lossOnEviction(String namespace) {
    return present()
        .flatMap(running -> NamespaceStorage.named(running, namespace))
        .map(Stream::of)
        .orElseGet(() -> Stream.concat(applied().stream(), desired().stream()))
        .filter(storage -> storage.name().equals(namespace))
        .flatMap(storage -> storage.lossOnRestart().stream())
        .findFirst()
        .map(NAMESPACE::concat)
        .or(
            () ->
                deletedPvcs().stream()
                    .findFirst()
                    .map(pvc -> "PVC " + pvc.object().ref().name() + " is being deleted"));
  }

  /**
   * Returns whether the successor of a restarted pod reads the pod's files, unless its records are
   * surplus. This includes files on a {@code hostPath}, on which {@link #loss} does not rely.
   */
  public boolean loadsOldFiles(String namespace) {
    return NamespaceStorage.named(present().orElseGet(this::applied), namespace)
            .filter(old -> old.canRestoreDeletedRecords() && lossByEdit(old).isEmpty())
            .isPresent()
        && LocalPvcs.release(context.observed(), List.of(pod)).isEmpty()
        && lossOfPvc().isEmpty();
  }

  private Optional<String> lossByConfiguration(String namespace) {
    Optional<List<NamespaceStorage>> present = present();
    if (present.isEmpty()) {
      return NonPersistentNamespaces.lossInRollout(resource(), namespace)
          .map(NAMESPACE::concat)
          .or(() -> Optional.of("the new pod may not find them: " + NOT_RECORDED));
    }
    Optional<NamespaceStorage> old = NamespaceStorage.named(present.get(), namespace);
    Optional<NamespaceStorage> next = NamespaceStorage.named(desired(), namespace);
    // A namespace of the applied spec stays in the ConfigMap until the user accepts its loss.
    boolean isKept = next.isEmpty() && NamespaceStorage.named(applied(), namespace).isPresent();
    return old.flatMap(NamespaceStorage::lossOnRestart)
        .or(() -> isKept ? Optional.empty() : old.flatMap(this::lossByEdit))
        .or(() -> next.flatMap(NamespaceStorage::lossOnPlannedRestart))
        .map(NAMESPACE::concat);
  }

  /** Returns why the pod loses a PVC although the spec keeps it. */
  Optional<String> lossOfPvc() {
    if (LostPods.replacesPvcs(context, pod)) {
      return Optional.of("replaceLostPodsAfter deletes the local PVC");
    }
    return deletedPvcs().isEmpty() ? Optional.empty() : Optional.of(PVC_DELETED);
  }

  /** Returns the namespaces of which the pod may have records. */
  List<String> namespaces() {
    return present()
        .map(List::stream)
        .orElseGet(() -> Stream.concat(applied().stream(), desired().stream()))
        .map(NamespaceStorage::name)
        .distinct()
        .toList();
  }

  /**
   * The part of {@link #loss} that the repair of a broken pod adds: records that the pod's server
   * would read again if only its container restarted. Records in memory are not among them, because
   * they end with the process. And a repair deletes no local PVC that the pod can still use.
   */
  Optional<Cause> lossOfFiles(String namespace) {
    Optional<NamespaceStorage> applied = NamespaceStorage.named(applied(), namespace);
    // A new pod that has not been seen in the cluster has received no records. If its successor
    // returns to the files of the earlier member, the successor therefore has at least as many.
    boolean keepsAppliedFiles =
        applied.filter(old -> hasFiles(old) && lossOfFiles(old).isEmpty()).isPresent();
    if (keepsAppliedFiles && !isInHistory() && returnsToFilesOfMember(namespace)) {
      return Optional.empty();
    }
    Optional<List<NamespaceStorage>> present = present();
    if (present.isPresent()) {
      return NamespaceStorage.named(present.get(), namespace).flatMap(this::lossOfFiles);
    }
    boolean mayHaveFiles =
        Stream.concat(applied.stream(), NamespaceStorage.named(desired(), namespace).stream())
            .anyMatch(this::hasFiles);
    return mayHaveFiles
        ? Optional.of(new Cause(NOT_RECORDED, Optional.of(storageFields(namespace))))
        : Optional.empty();
  }

  private Optional<Cause> lossOfFiles(NamespaceStorage old) {
    if (!hasFiles(old)) {
      return Optional.empty();
    }
    // No revert helps against the first two causes, so they come before an edit.
    Optional<String> unavoidable =
        old.lossOnRestart()
            .map(NAMESPACE::concat)
            .or(() -> isOnDeletedPvc(old) ? Optional.of(PVC_DELETED) : Optional.empty());
    if (unavoidable.isPresent()) {
      return Optional.of(new Cause(unavoidable.get(), Optional.empty()));
    }
    return lossByEdit(old)
        .filter(_ -> !storage().isKeptInRepair())
        .map(text -> new Cause(NAMESPACE + text, Optional.of(editOf(old))));
  }

  private Optional<String> lossByEdit(NamespaceStorage old) {
    Optional<NamespaceStorage> next = NamespaceStorage.named(desired(), old.name());
    return next.isPresent() ? old.lossOnChangeTo(next.get()) : Optional.of(REMOVED);
  }

  private String editOf(NamespaceStorage old) {
    return NamespacePresence.isInSpec(context, old.name())
        ? storageFields(old.name())
        : "spec.aerospikeConfig.namespaces";
  }

  private static String storageFields(String namespace) {
    return "the storage-engine or the volume of namespace " + namespace;
  }

  /** Returns whether a restart of the server's container would find records in this storage. */
  private boolean hasFiles(NamespaceStorage storage) {
    return !storage.startsEmpty()
        && storage.files().stream()
            .anyMatch(
                file ->
                    switch (file.medium()) {
                      case PVC, HOST_PATH -> true;
                      case EMPTY_DIR -> !EphemeralStorage.hasUnusedVolumes(context, pod);
                      case CONTAINER -> false;
                    });
  }

  private boolean isOnDeletedPvc(NamespaceStorage storage) {
    List<String> volumes = deletedPvcs().stream().map(Pvc::volume).toList();
    return storage.files().stream().map(StorageLocation::volume).anyMatch(volumes::contains);
  }

  private List<Pvc> deletedPvcs() {
    return ClusterPvcs.of(context.observed()).beingDeleted(pod);
  }

  /** Returns whether this very pod, and not only an earlier one of its name, was a member. */
  private boolean isInHistory() {
    List<Uid> recorded = new ArrayList<>();
    context.lastStable().ifPresent(stable -> recorded.addAll(stable.pods().values()));
    context.records().all().stream()
        .flatMap(records -> records.history().stores().values().stream())
        .forEach(store -> recorded.add(store.server().pod()));
    return context.pod(pod).filter(found -> recorded.contains(found.uid())).isPresent();
  }

  /**
   * Returns whether the successor reads the files of the earlier member of this name. If these
   * files are not recorded, the member is taken to have run the applied spec. After a loss of the
   * status, there is no applied spec either.
   */
  private boolean returnsToFilesOfMember(String namespace) {
    boolean hasAppliedSpec = resource().appliedSpec().isPresent();
    Optional<NamespaceRecords> records = context.records().of(namespace);
    if (records.isEmpty()) {
      return hasAppliedSpec;
    }
    Store earlier = records.get().history().stores().get(pod);
    return earlier == null
        || earlier
            .file()
            .map(file -> PodStorage.reads(desired(), namespace, file))
            .orElse(hasAppliedSpec);
  }

  /** Returns the storage that the successor is compared with; empty if it is unknown. */
  private Optional<List<NamespaceStorage>> present() {
    // No new spec is recorded as applied during a stall. A comparison with the pod's own files
    // would therefore block each further increase of the storage.
    return context.effect().endsStall() ? Optional.of(applied()) : storage().running();
  }

  private List<NamespaceStorage> desired() {
    return storage().desired();
  }

  private List<NamespaceStorage> applied() {
    return storage().applied();
  }

  private PodStorage storage() {
    return new PodStorage(context.observed(), pod);
  }

  private ClusterResource resource() {
    return context.observed().resource();
  }
}
