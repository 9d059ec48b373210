package io.acko.domain.disruption.facts;

import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.Uid;
import io.acko.domain.state.storage.ClusterPvcs;
import io.acko.domain.state.storage.LostLocalPvcs;
import io.acko.domain.state.storage.NamespaceStorage;
import io.acko.domain.state.storage.NonPersistentNamespaces;
import io.acko.domain.state.storage.Pvc;
import io.acko.domain.state.storage.SupersededStorage;
import io.acko.domain.state.topology.PodFailures;
import io.acko.domain.status.DisruptionState;
import io.acko.domain.status.Refill;
import io.acko.domain.status.StableClusterSnapshot;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Determines which pods still have their stored records.
 *
 * <p>Community Edition does not report which records are missing. The operator therefore keeps a
 * snapshot of the pods that together had all replicas of all records. These pods are called the
 * holders. This class compares the snapshot with the present pods and PVCs, to find the holders
 * that have stopped or lost their storage.
 */
public record RecordHolders(SafetyContext context, StableClusterSnapshot snapshot) {

  /** Returns the most recent holders; empty if the status has no history. */
  public static Optional<RecordHolders> latest(SafetyContext context) {
    DisruptionState history = context.operatorState().disruption();
    return history.holders().or(history::lastStable).map(one -> new RecordHolders(context, one));
  }

  public List<String> pods() {
    return List.copyOf(snapshot.pods().keySet());
  }

  /** Returns the number of replicas in each namespace that survives a restart on its PVCs. */
  public SortedMap<String, Integer> storedReplicas() {
    SortedMap<String, Integer> stored = new TreeMap<>();
    if (!snapshot.storage().pvcs().isEmpty()) {
      stored.putAll(snapshot.storage().replicas());
      stored
          .keySet()
          .removeAll(NonPersistentNamespaces.namespaces(appliedSpec(), context.observed().names()));
    }
    return stored;
  }

  /** Returns the holders that still have their stored records, whether or not their server runs. */
  public List<String> intact() {
    return pods().stream().filter(pod -> runsUnchanged(pod) || !hasLostRecords(pod)).toList();
  }

  /**
   * Returns whether the pod of the snapshot still runs its server. A running server keeps its
   * records, even if the removal of its pod has begun.
   */
  private boolean runsUnchanged(String pod) {
    return samePod(pod).filter(ObservedPod::isServerStarted).isPresent();
  }

  private boolean hasLostRecords(String pod) {
    return Stream.concat(lostPvcs(pod), unusablePvcs(pod)).anyMatch(pvc -> holdsRecords(pvc, pod))
        || wasRemoved(pod)
        || wasEmptied(pod)
        || hasOtherDataFiles(pod);
  }

  /** Returns whether the PVC stores Aerospike records, and not only logs or the work directory. */
  private boolean holdsRecords(String pvc, String pod) {
    return context
        .observed()
        .resource()
        .desiredAndAppliedSpecs()
        .flatMap(spec -> NamespaceStorage.of(spec, context.observed().names()))
        .flatMap(namespace -> namespace.files().stream())
        .anyMatch(file -> ObjectNames.pvc(file.volume(), pod).name().equals(pvc));
  }

  /**
   * Returns whether the pod was recreated with changed storage settings, and so does not find its
   * old records.
   */
  private boolean hasOtherDataFiles(String name) {
    ObjectNames names = context.observed().names();
    return context
        .pod(name)
        .filter(pod -> !pod.uid().equals(snapshot.pods().get(name)))
        .filter(
            _ -> !NonPersistentNamespaces.changed(appliedSpec(), context.spec(), names).isEmpty())
        .filter(pod -> PodFailures.hasRevision(pod, context.spec(), names))
        .isPresent();
  }

  /**
   * Returns whether the server of a stopped holder reads its old records of a namespace when it
   * starts again. If the spec changes the storage, that is known only once the server has started
   * with a configuration that still has the old files.
   */
  public boolean readsOldFiles(String name, String namespace) {
    ObjectNames names = context.observed().names();
    if (NonPersistentNamespaces.causes(appliedSpec(), names).containsKey(namespace)) {
      return false;
    }
    boolean isChanging =
        NonPersistentNamespaces.causes(context.spec(), names).containsKey(namespace)
            || NonPersistentNamespaces.changed(appliedSpec(), context.spec(), names)
                .containsKey(namespace);
    return !isChanging
        || context
            .pod(name)
            .filter(pod -> !pod.terminating() && pod.server() != ServerContainerState.ABSENT)
            .filter(pod -> hasAppliedStorage(pod, namespace))
            .isPresent();
  }

  private boolean hasAppliedStorage(ObservedPod pod, String namespace) {
    // After a dynamic change, the pod's hash no longer shows which file the init container copied.
    // A reboot of the Kubernetes node runs that container again, so the file may be a newer one.
    if (pod.containers().dynamicConfigRunId().isPresent()) {
      return false;
    }
    ObjectNames names = context.observed().names();
    if (PodFailures.hasRevision(pod, appliedSpec(), names)) {
      return true;
    }
    List<NamespaceStorage> running =
        SupersededStorage.of(context.observed(), pod).orElse(List.of());
    return appliedSpec()
        .rack(pod.rack())
        .flatMap(
            rack ->
                NamespaceStorage.named(NamespaceStorage.of(appliedSpec(), rack, names), namespace))
        .flatMap(
            applied ->
                NamespaceStorage.named(running, namespace)
                    .filter(now -> applied.lossOnChangeTo(now).or(now::lossOnRestart).isEmpty()))
        .isPresent();
  }

  private ClusterSpec appliedSpec() {
    return context.observed().resource().appliedSpec().orElse(context.spec());
  }

  /**
   * Returns whether the server has stopped. A server that is only unready or unreachable does not
   * count as stopped.
   */
  public boolean hasStopped(String name) {
    Optional<ObservedPod> running = samePod(name).filter(pod -> !pod.server().isKnownToBeDown());
    if (running.isEmpty()) {
      // Without a StatefulSet, pods that are still running are not observed.
      return !context.topology().statefulSets().isEmpty();
    }
    Optional<String> before = Optional.ofNullable(snapshot.storage().containers().get(name));
    Optional<String> now = running.get().containers().containerRunId();
    return now.isPresent() && before.isPresent() && !now.equals(before);
  }

  private Optional<ObservedPod> samePod(String name) {
    return context
        .pod(name)
        .filter(pod -> pod.uid().equals(snapshot.pods().get(name)) && !pod.terminating());
  }

  /** Returns whether a PVC of the pod was deleted, and no new PVC has got its volume back. */
  public boolean hasLostPvc(String pod) {
    return lostPvcs(pod).findAny().isPresent();
  }

  private Stream<String> lostPvcs(String pod) {
    return snapshot.storage().pvcs().entrySet().stream()
        .filter(pvc -> pvc.getKey().endsWith("-" + pod))
        .filter(
            pvc ->
                pvcNamed(pvc.getKey())
                    .filter(now -> now.uid().text().equals(pvc.getValue()))
                    .isEmpty())
        .map(Map.Entry::getKey)
        .filter(
            pvc -> withRetainedVolume().noneMatch(now -> now.object().ref().name().equals(pvc)));
  }

  /** Returns the PVCs that still exist, but on which no server will start again. */
  private Stream<String> unusablePvcs(String name) {
    Optional<ObservedPod> pod = context.pod(name);
    if (samePod(name).isPresent() || pod.filter(ObservedPod::isServerStarted).isPresent()) {
      return Stream.empty();
    }
    return Stream.concat(
            pod.stream().flatMap(one -> LostLocalPvcs.of(context.observed(), one).stream()),
            ClusterPvcs.of(context.observed()).beingDeleted(name).stream())
        .map(pvc -> pvc.object().ref().name());
  }

  private Optional<ObservedObject> pvcNamed(String name) {
    return context.observed().object(new ObjectRef(ObjectKind.PERSISTENT_VOLUME_CLAIM, name));
  }

  /** Returns the PVCs that were recreated since the snapshot and got their volume back. */
  public Stream<Pvc> withRetainedVolume() {
    return ClusterPvcs.of(context.observed()).all().stream()
        .filter(
            pvc -> {
              String earlier = snapshot.storage().pvcs().get(pvc.object().ref().name());
              return earlier != null && pvc.hasDataOf(new Uid(earlier), context.observed());
            });
  }

  /** Returns whether a scale-down has removed the pod. */
  public boolean wasRemoved(String pod) {
    return context
        .operatorState()
        .journal()
        .scaleDown()
        .filter(removal -> removal.pods().containsKey(pod))
        .isPresent();
  }

  private boolean wasEmptied(String pod) {
    return context
        .operatorState()
        .disruption()
        .refill()
        .filter(refill -> wasEmptiedBy(refill, pod))
        .isPresent();
  }

  /** Returns whether this refill has emptied the pod since the snapshot. */
  public boolean wasEmptiedBy(Refill refill, String pod) {
    // A broken pod may have been recreated before its refill.
    boolean isOfPod =
        refill.previous().equals(snapshot.pods().get(pod))
            || (refill.pod().equals(pod)
                && refill.isInProgress()
                && refill.startTime().isAfter(snapshot.since()));
    return isOfPod
        && (refill.stage() == Refill.Stage.REFILLING || refill.stage() == Refill.Stage.COMPLETED);
  }
}
