package io.acko.domain.state.storage;

import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.spec.ObjectNames;
import java.util.List;
import java.util.Optional;

/**
 * Maintains the list of pods whose volumes are already initialized, in the rack's ConfigMap.
 *
 * <p>If a volume has an init or wipe method, a starting pod normally waits until the operator has
 * decided whether to erase that volume. A listed pod stops waiting after a timeout, if its volumes
 * show that they were used. It can therefore restart while the operator is down.
 */
public final class InitializedPods {

  private InitializedPods() {}

  /** Returns the pods that the ConfigMap of a rack lists. */
  public static List<String> listed(ObservedCluster observed, int rack) {
    return observed.configMapEntry(rack, StartupFiles.INITIALIZED_PODS).stream()
        .flatMap(String::lines)
        .toList();
  }

  /**
   * Returns which of a rack's pods to list. A pod is added once all its PVCs with the marker are in
   * use, and is removed if one of them is to be wiped.
   *
   * <p>A pod stays listed when its PVC is replaced. Its server may have started on the new PVC
   * without waiting for the operator, and only the list shows that this was possible.
   */
  public static List<String> desired(
      ObservedCluster observed, int rack, List<String> pods, VolumeInitMarker mark) {
    List<String> listed = listed(observed, rack);
    return pods.stream()
        .filter(
            pod ->
                mark.volumes().stream()
                    .map(volume -> observed.object(ObjectNames.pvc(volume, pod)))
                    .allMatch(pvc -> allowsStart(pvc, listed.contains(pod))))
        .toList();
  }

  private static boolean allowsStart(Optional<ObservedObject> pvc, boolean listed) {
    return switch (pvc.map(VolumeInitState::of).orElseGet(VolumeInitState.Unknown::new)) {
      case VolumeInitState.InUse _ -> true;
      case VolumeInitState.Unknown _ -> listed;
      case VolumeInitState.Pending(VolumeInitState.Task task, String _) ->
          listed && task == VolumeInitState.Task.INIT;
      case VolumeInitState.InProgress(VolumeInitState.Task task, String _, var _) ->
          listed && task == VolumeInitState.Task.INIT;
    };
  }
}
