package io.acko.domain.disruption.facts;

import io.acko.domain.observation.NodeOutage;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.Volume;
import io.acko.domain.state.storage.ClusterPvcs;
import io.acko.domain.state.storage.Pvc;
import io.acko.domain.state.topology.RackStatefulSet;
import io.acko.domain.state.topology.RackTopology;
import java.util.List;
import java.util.stream.Stream;

/**
 * Prevents two servers from writing to one volume when a lost pod is replaced (ADR 0081).
 *
 * <p>If a Kubernetes node is unreachable, the server on it may still run. The new pod must
 * therefore get new volumes, unless that node is confirmed to be shut down. Access modes do not
 * ensure this: Kubernetes releases even a ReadWriteOncePod volume once the pod object is gone.
 */
public final class LostPodVolumes {
  private LostPodVolumes() {}

  /** Returns the pod's PVCs of {@code localStorageClasses}; the replacement gets new ones. */
  public static List<Pvc> replaced(ObservedCluster observed, String pod) {
    List<String> local = observed.resource().spec().storage().localClasses();
    return ClusterPvcs.of(observed).all().stream()
        .filter(pvc -> pvc.pod().equals(pod) && pvc.isMarkedBy(observed.resource().uid()))
        .filter(pvc -> local.contains(pvc.storageClass()))
        .toList();
  }

  /**
   * Returns a message if volumes prevent the replacement of the pod; otherwise an empty list.
   * Either a PVC that the operator may not delete ties the pod to the lost node, or the old server
   * may still write to a volume of the new pod.
   */
  public static List<String> obstacles(ObservedCluster observed, NodeOutage outage) {
    String pod = outage.pod().name();
    List<String> replaced =
        replaced(observed, pod).stream().map(pvc -> pvc.object().ref().name()).toList();
    List<String> pinned = outage.pvcs().stream().filter(pvc -> !replaced.contains(pvc)).toList();
    if (!pinned.isEmpty()) {
      return List.of(
          "the operator may delete PVC "
              + String.join(", ", pinned)
              + " only if its class is in spec.storage.localStorageClasses");
    }
    List<String> shared =
        Stream.concat(
                pvcNames(observed, pod).filter(pvc -> !replaced.contains(pvc)).map("PVC "::concat),
                hostPaths(observed, outage).map("hostPath volume "::concat))
            .toList();
    return shared.isEmpty() || outage.node().outOfService()
        ? List.of()
        : List.of(
            "the old pod may still write to "
                + String.join(", ", shared)
                + ", because "
                + outage.node().name()
                + " is not confirmed to be shut down");
  }

  /**
   * Returns the names of the pod's PVCs. The names come from the StatefulSet, so that a PVC that
   * was not observed counts too.
   */
  private static Stream<String> pvcNames(ObservedCluster observed, String pod) {
    return RackTopology.of(observed).forPod(pod).stream()
        .flatMap(RackStatefulSet::pvcTemplateNames)
        .map(volume -> ObjectNames.pvc(volume, pod).name());
  }

  /**
   * Returns the writable hostPath volumes. The old and the new pod could both write to such a
   * volume: the path may be a shared mount, or the new pod may be scheduled on the lost node when
   * that node returns.
   */
  private static Stream<String> hostPaths(ObservedCluster observed, NodeOutage outage) {
    return Stream.concat(
            Stream.of(observed.resource().spec()), observed.resource().appliedSpec().stream())
        .flatMap(spec -> volumes(spec, outage.pod().rack()))
        .filter(volume -> volume.isHostPath() && volume.hasWritableMount())
        .map(Volume::name)
        .distinct();
  }

  private static Stream<Volume> volumes(ClusterSpec spec, int rack) {
    return spec.rack(rack).map(spec::storageOf).orElse(spec.storage()).volumes().stream();
  }
}
