package io.acko.domain.policy.startup;

import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.ObservedVolumeInit;
import io.acko.domain.spec.Uid;
import io.acko.domain.spec.VolumeInitMethod;
import io.acko.domain.state.storage.VolumeInitState;
import java.util.Optional;

/**
 * Decides whether one volume must be erased before a pod uses it. The state is stored on the PVC,
 * and goes from pending, through in progress (being erased), to in use.
 *
 * @param init the method for a new volume
 * @param wipe the method for a volume that a previous pod used
 * @param mayHaveStarted whether an earlier pod may have used the volume without waiting for the
 *     operator's command
 */
record VolumeInitStateMachine(
    String volume,
    VolumeInitState state,
    VolumeInitMethod init,
    VolumeInitMethod wipe,
    boolean mayHaveStarted) {

  /** Returns the next state of the PVC; empty if it does not change. */
  Optional<VolumeInitState> next(ObservedPod pod) {
    return pod.volumes()
        .filter(volumeInit -> !volumeInit.startedUnattended())
        .map(volumeInit -> ofWaiting(pod.uid(), volumeInit))
        .orElseGet(() -> ofStarted(pod.uid()));
  }

  /**
   * Returns the next state if the pod does not wait for the operator's command. The pod may already
   * have written data, so a volume that was due to be erased is marked as in use instead.
   */
  private Optional<VolumeInitState> ofStarted(Uid pod) {
    return switch (state) {
      case VolumeInitState.Pending _, VolumeInitState.InProgress _ ->
          Optional.of(new VolumeInitState.InUse(pod));
      case VolumeInitState.InUse _, VolumeInitState.Unknown _ -> Optional.empty();
    };
  }

  /** Returns the next state if the pod waits for the operator's command, or has received it. */
  private Optional<VolumeInitState> ofWaiting(Uid pod, ObservedVolumeInit volumeInit) {
    return switch (state) {
      case VolumeInitState.Pending(VolumeInitState.Task task, String marker) ->
          Optional.of(begun(task, marker, pod, volumeInit));
      case VolumeInitState.InProgress(VolumeInitState.Task task, String marker, Uid other)
          when !other.equals(pod) ->
          Optional.of(begun(task, marker, pod, volumeInit));
      case VolumeInitState.InProgress(VolumeInitState.Task task, String _, Uid _) ->
          method(task) == VolumeInitMethod.NONE
                  || (volumeInit.completed()
                      && VolumeInitCommand.covers(volumeInit.command(), volume))
              ? Optional.of(new VolumeInitState.InUse(pod))
              : Optional.empty();
      case VolumeInitState.InUse(Uid other) ->
          other.equals(pod) ? Optional.empty() : Optional.of(new VolumeInitState.InUse(pod));
      case VolumeInitState.Unknown _ -> Optional.of(new VolumeInitState.InUse(pod));
    };
  }

  /**
   * Returns the state that the PVC gets when a pod begins to wait for it. A StatefulSet gives its
   * pods and its PVCs the same ID, called the marker. The volume is erased only if the PVC and the
   * pod have the same marker. If the markers differ, other pods may have used the volume without
   * recording their use.
   */
  private VolumeInitState begun(
      VolumeInitState.Task task, String marker, Uid pod, ObservedVolumeInit volumeInit) {
    return marker.equals(volumeInit.marker()) && method(task) != VolumeInitMethod.NONE
        ? new VolumeInitState.InProgress(task, marker, pod)
        : new VolumeInitState.InUse(pod);
  }

  /** Returns whether the PVC is assigned to the pod. */
  boolean isFor(Uid pod) {
    return switch (state) {
      case VolumeInitState.InProgress(VolumeInitState.Task _, String _, Uid user) ->
          user.equals(pod);
      case VolumeInitState.InUse(Uid user) -> user.equals(pod);
      case VolumeInitState.Pending _, VolumeInitState.Unknown _ -> false;
    };
  }

  /** Returns the method to run now; {@code NONE} unless erasing is in progress. */
  VolumeInitMethod currentMethod() {
    return state instanceof VolumeInitState.InProgress(VolumeInitState.Task task, String _, Uid _)
        ? method(task)
        : VolumeInitMethod.NONE;
  }

  /**
   * Returns whether the pod's init container must skip the erasing if it finds that the volume was
   * used. This never applies to a wipe, because the user has approved erasing that data.
   */
  boolean keepsUsedVolume() {
    return mayHaveStarted
        && state instanceof VolumeInitState.InProgress(VolumeInitState.Task task, String _, Uid _)
        && task == VolumeInitState.Task.INIT;
  }

  /** Returns whether erasing has not finished or its completion is not yet recorded. */
  boolean isInProgress() {
    return state instanceof VolumeInitState.InProgress;
  }

  private VolumeInitMethod method(VolumeInitState.Task task) {
    return switch (task) {
      case INIT -> init;
      case WIPE -> wipe;
    };
  }
}
