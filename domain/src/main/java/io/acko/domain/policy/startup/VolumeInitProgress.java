package io.acko.domain.policy.startup;

import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.ObservedVolumeInit;
import io.acko.domain.spec.Uid;
import io.acko.domain.spec.VolumeInitMethod;
import io.acko.domain.state.storage.VolumeInitState;
import java.util.Optional;

/**
 * The way of one volume to one pod.
 *
 * @param init how it is emptied if it is new
 * @param wipe how it is emptied if an earlier pod left it
 */
record VolumeInitProgress(
    String volume, VolumeInitState state, VolumeInitMethod init, VolumeInitMethod wipe) {

  /** What the claim is to say next, if a pod is to come nearer to its start. */
  Optional<VolumeInitState> next(ObservedPod pod) {
    return pod.volumes()
        .map(preparation -> ofWaiting(pod.uid(), preparation))
        .orElseGet(() -> ofStarted(pod.uid()));
  }

  /** A server that waits for nobody may have written at once. */
  private Optional<VolumeInitState> ofStarted(Uid pod) {
    return switch (state) {
      case VolumeInitState.Pending _, VolumeInitState.InProgress _ ->
          Optional.of(new VolumeInitState.InUse(pod));
      case VolumeInitState.InUse _, VolumeInitState.Unknown _ -> Optional.empty();
    };
  }

  private Optional<VolumeInitState> ofWaiting(Uid pod, ObservedVolumeInit preparation) {
    return switch (state) {
      case VolumeInitState.Pending(VolumeInitState.Task task, String mark) ->
          Optional.of(begun(task, mark, pod, preparation));
      case VolumeInitState.InProgress(VolumeInitState.Task task, String mark, Uid other)
          when !other.equals(pod) ->
          Optional.of(begun(task, mark, pod, preparation));
      case VolumeInitState.InProgress(VolumeInitState.Task task, String _, Uid _) ->
          method(task) == VolumeInitMethod.NONE
                  || (preparation.carriedOut()
                      && VolumeInitCommand.covers(preparation.order(), volume))
              ? Optional.of(new VolumeInitState.InUse(pod))
              : Optional.empty();
      case VolumeInitState.InUse(Uid other) ->
          other.equals(pod) ? Optional.empty() : Optional.of(new VolumeInitState.InUse(pod));
      case VolumeInitState.Unknown _ -> Optional.of(new VolumeInitState.InUse(pod));
    };
  }

  /** Pods of another mark may have run on it without a word. */
  private VolumeInitState begun(
      VolumeInitState.Task task, String mark, Uid pod, ObservedVolumeInit preparation) {
    return mark.equals(preparation.mark()) && method(task) != VolumeInitMethod.NONE
        ? new VolumeInitState.InProgress(task, mark, pod)
        : new VolumeInitState.InUse(pod);
  }

  /** Whether the claim says of that pod that it may go on with it. */
  boolean isFor(Uid pod) {
    return switch (state) {
      case VolumeInitState.InProgress(VolumeInitState.Task _, String _, Uid user) ->
          user.equals(pod);
      case VolumeInitState.InUse(Uid user) -> user.equals(pod);
      case VolumeInitState.Pending _, VolumeInitState.Unknown _ -> false;
    };
  }

  /** How it is to be emptied now; none if it is not. */
  VolumeInitMethod now() {
    return state instanceof VolumeInitState.InProgress(VolumeInitState.Task task, String _, Uid _)
        ? method(task)
        : VolumeInitMethod.NONE;
  }

  /** Whether it waits to be emptied, or to be said to have been. */
  boolean isUnderWay() {
    return state instanceof VolumeInitState.InProgress;
  }

  private VolumeInitMethod method(VolumeInitState.Task task) {
    return switch (task) {
      case INIT -> init;
      case WIPE -> wipe;
    };
  }
}
