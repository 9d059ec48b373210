package io.acko.domain.disruption.facts;

import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.status.StableClusterSnapshot;
import io.acko.domain.status.StorageSnapshot;
import java.util.List;
import java.util.Optional;

/**
 * Finds the pods whose start script has reported a missing data file or an empty device. The
 * operator cannot see that itself if the PVC stays the same, as when a machine with local disks is
 * stopped and started.
 *
 * <p>While such a pod waits for the other pods, it counts as stopped, and the cluster does not give
 * up its records. Its disk may only be unmounted, and its other files may be intact. Once its
 * server has started, the pod counts like a pod whose PVCs were replaced.
 */
public final class MissingDataFiles {
  private MissingDataFiles() {}

  /** Returns the pods of the snapshot that have reported missing data, and still wait. */
  public static List<String> waiting(StableClusterSnapshot snapshot, ObservedCluster observed) {
    return observed.pods().stream()
        .filter(pod -> hasReportedSince(snapshot, pod) && !hasStarted(pod, observed))
        .map(ObservedPod::name)
        .toList();
  }

  /**
   * Records in the snapshot which pods have started without their data. The pod's report would not
   * last, because the next restart finds the new, incomplete files.
   */
  public static StableClusterSnapshot track(
      StableClusterSnapshot snapshot, ObservedCluster observed) {
    StorageSnapshot storage = snapshot.storage();
    for (ObservedPod pod : observed.pods()) {
      if (hasReportedSince(snapshot, pod) && hasStarted(pod, observed)) {
        storage = storage.withEmptied(pod.name());
      }
    }
    return snapshot.withStorage(storage);
  }

  /** A snapshot that has the pod's current container was taken after the report. */
  private static boolean hasReportedSince(StableClusterSnapshot snapshot, ObservedPod pod) {
    Optional<String> known = Optional.ofNullable(snapshot.storage().containers().get(pod.name()));
    return pod.containers().reportedMissingData()
        && snapshot.pods().containsKey(pod.name())
        && !snapshot.storage().isEmptied(pod.name())
        && (known.isEmpty() || !pod.containers().containerRunId().equals(known));
  }

  private static boolean hasStarted(ObservedPod pod, ObservedCluster observed) {
    return pod.server().isServing() || observed.node(pod.name()).known().isPresent();
  }
}
