package io.acko.domain.state.scaleup;

import io.acko.domain.api.PersistedKey;
import io.acko.domain.failure.LastResort;
import io.acko.domain.failure.Obstacle;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.Leftovers;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.Rack;
import io.acko.domain.spec.Uid;
import io.acko.domain.spec.Volume;
import io.acko.domain.spec.VolumeInitMethod;
import io.acko.domain.state.storage.ClusterPvcs;
import io.acko.domain.state.storage.InheritedPvcs;
import io.acko.domain.state.storage.VolumeInitMarker;
import io.acko.domain.state.storage.VolumeInitState;
import io.acko.domain.state.topology.RackTopology;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps a scale-up from starting a pod on the PVC that an earlier scale-down has left behind.
 *
 * <p>The data on that PVC is stale. A node that starts with it brings deleted records back. If a
 * record was deleted and written again, its old version can also replace the new version, because
 * the old version may have the higher generation (the record's write counter). The user must
 * therefore delete the PVC or approve its reuse.
 */
public final class StalePvcCheck {
  /** The cluster annotation that lists the pods that may reuse existing PVCs. */
  public static final String ANNOTATION = PersistedKey.REUSE_PVCS.key();

  private StalePvcCheck() {}

  /** Returns the reason why an additional pod cannot be created; empty if it can be created. */
  public static Optional<Obstacle> blocker(ObservedCluster observed, Rack rack, int ordinal) {
    ClusterResource resource = observed.resource();
    String pod = resource.names().pod(rack.id(), ordinal);
    // A recreated cluster must get all its former pods at once. If its StatefulSet were created
    // with fewer pods, the PVCs of the others would count as stale. Kubernetes itself delays a pod
    // whose PVC is being deleted.
    boolean isInherited = ordinal < InheritedPvcs.of(observed).replicas(rack.id());
    return resource.spec().storageOf(rack).pvcVolumes().stream()
        .flatMap(
            volume ->
                observed.object(ObjectNames.pvc(volume.name(), pod)).stream()
                    .filter(pvc -> !(isInherited && pvc.terminating()))
                    .flatMap(pvc -> blocker(observed, rack, pod, volume, pvc).stream()))
        .findFirst();
  }

  /**
   * Returns the PVCs to wipe before the pod is created, with their new state. The caller must
   * verify that their data is no longer needed.
   */
  public static Map<ObservedObject, VolumeInitState> pvcsToWipe(
      ObservedCluster observed, Rack rack, int ordinal) {
    String pod = observed.resource().names().pod(rack.id(), ordinal);
    Map<ObservedObject, VolumeInitState> discards = new LinkedHashMap<>();
    for (Volume volume : observed.resource().spec().storageOf(rack).pvcVolumes()) {
      Optional<ObservedObject> pvc =
          observed
              .object(ObjectNames.pvc(volume.name(), pod))
              .filter(one -> !one.terminating())
              .filter(one -> isAllowed(observed.resource(), pod))
              .filter(one -> needsWipe(observed, rack, volume, one));
      Optional<String> mark = mark(observed, rack, volume);
      if (pvc.isPresent() && mark.isPresent()) {
        discards.put(pvc.get(), new VolumeInitState.Pending(VolumeInitState.Task.WIPE, mark.get()));
      }
    }
    return discards;
  }

  private static Optional<Obstacle> blocker(
      ObservedCluster observed, Rack rack, String pod, Volume volume, ObservedObject pvc) {
    if (pvc.terminating()) {
      return Optional.of(
          Obstacle.of(
              named(pvc.ref())
                  + " of a previous pod "
                  + pod
                  + " is being deleted"
                  + Leftovers.finalizers(pvc.body())));
    }
    if (isErasePending(VolumeInitState.of(pvc), mark(observed, rack, volume))) {
      return Optional.empty(); // It is unused or already marked for wiping, so it will be erased.
    }
    if (isAllowed(observed.resource(), pod)) {
      return needsWipe(observed, rack, volume, pvc)
          ? Optional.of(wipe(observed, rack, volume).after(named(pvc.ref())))
          : Optional.empty();
    }
    return isStale(observed, rack, pvc)
        ? Optional.of(
            Obstacle.of(
                named(pvc.ref())
                    + " holds stale data of a previous pod "
                    + pod
                    + ", which could bring deleted records back",
                new LastResort("delete " + named(pvc.ref()), "its old data is discarded"),
                new LastResort(
                    "to reuse the PVC, add " + pod + " to the annotation " + ANNOTATION,
                    LastResort.DELETES_RETURN)))
        : Optional.empty();
  }

  /**
   * Returns whether the PVC of an additional pod has stale data. The PVC of an unfinished scale-up
   * does not. Any other PVC is stale in three cases:
   *
   * <ul>
   *   <li>The rack's StatefulSet exists, so the earlier pod was scaled down.
   *   <li>The PVC is marked as stale. That mark outlasts its StatefulSet and its cluster.
   *   <li>The PVC does not belong to this cluster, which has already run. Only a new cluster may
   *       adopt the PVCs of a former cluster.
   * </ul>
   */
  private static boolean isStale(ObservedCluster observed, Rack rack, ObservedObject pvc) {
    boolean owned =
        ClusterPvcs.clusterUid(pvc).equals(Optional.of(observed.resource().uid().text()));
    if (ClusterPvcs.isOfUnfinishedScaleUp(observed, pvc)) {
      return false;
    }
    return RackTopology.of(observed).forRack(rack.id()).isPresent()
        || ClusterPvcs.isMarkedStale(pvc)
        || (!owned && observed.resource().status().appliedSpec().isPresent());
  }

  private static Obstacle wipe(ObservedCluster observed, Rack rack, Volume volume) {
    return mark(observed, rack, volume).isPresent()
        ? Obstacle.of(
            " will be wiped (wipeMethod " + volume.wipe().text() + ") once the cluster is stable")
        : Obstacle.of(
            " cannot be wiped (wipeMethod "
                + volume.wipe().text()
                + ") because its StatefulSet was created without volume initialization",
            new LastResort("delete the PVC", "its old data is discarded"),
            new LastResort("set wipeMethod to none to reuse its data", LastResort.DELETES_RETURN));
  }

  /** Returns whether the PVC is stale, has a wipe method, and is not yet marked for wiping. */
  private static boolean needsWipe(
      ObservedCluster observed, Rack rack, Volume volume, ObservedObject pvc) {
    return volume.wipe() != VolumeInitMethod.NONE
        && isStale(observed, rack, pvc)
        && !isErasePending(VolumeInitState.of(pvc), mark(observed, rack, volume));
  }

  private static boolean isErasePending(VolumeInitState state, Optional<String> mark) {
    return switch (state) {
      case VolumeInitState.Pending(VolumeInitState.Task _, String of) ->
          mark.equals(Optional.of(of));
      case VolumeInitState.InProgress(VolumeInitState.Task _, String of, Uid _) ->
          mark.equals(Optional.of(of));
      case VolumeInitState.InUse _, VolumeInitState.Unknown _ -> false;
    };
  }

  private static Optional<String> mark(ObservedCluster observed, Rack rack, Volume volume) {
    return RackTopology.of(observed)
        .forRack(rack.id())
        .flatMap(set -> VolumeInitMarker.on(set.object()))
        .filter(mark -> mark.volumes().contains(volume.name()))
        .map(VolumeInitMarker::text);
  }

  private static boolean isAllowed(ClusterResource resource, String pod) {
    return Arrays.stream(
            Optional.ofNullable(resource.annotations().get(ANNOTATION)).orElse("").split(","))
        .map(String::strip)
        .anyMatch(pod::equals);
  }

  private static String named(ObjectRef pvc) {
    return "PVC " + pvc.name();
  }
}
