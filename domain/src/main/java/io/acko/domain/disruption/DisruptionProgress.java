package io.acko.domain.disruption;

import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.Uid;
import io.acko.domain.state.topology.RackTopology;
import io.acko.domain.status.CurrentDisruption;
import io.acko.domain.status.DisruptionType;
import java.util.List;

/**
 * Derives the progress of a recorded disruption from the observed state, not from stored intent.
 */
public final class DisruptionProgress {
  private DisruptionProgress() {}

  /** Returns whether one of its pods is gone or terminating, regardless of who deleted it. */
  public static boolean hasStarted(CurrentDisruption disruption, ObservedCluster observed) {
    return switch (disruption.type()) {
      case DisruptionType.ScaleDown(String set, int replicas, var _) ->
          RackTopology.of(observed).isScaledBelow(set, replicas);
      case DisruptionType.Hibernation _ ->
          false; // Once it starts, the hibernation state replaces this record.
      case DisruptionType.Restart _, DisruptionType.Repair _ ->
          !disruption.pods().entrySet().stream()
              .allMatch(pod -> isUntouched(disruption, observed, pod.getKey(), pod.getValue()));
    };
  }

  /** Returns the objects that the disruption has yet to write to. */
  public static List<ObjectRef> remainingTargets(
      CurrentDisruption disruption, ObservedCluster observed) {
    return switch (disruption.type()) {
      case DisruptionType.ScaleDown(String set, var _, var _) ->
          hasStarted(disruption, observed)
              ? List.of()
              : List.of(new ObjectRef(ObjectKind.STATEFUL_SET, set));
      case DisruptionType.Hibernation _ ->
          RackTopology.of(observed).statefulSets().stream()
              .filter(set -> set.replicas() > 0)
              .map(set -> set.object().ref())
              .toList();
      case DisruptionType.Restart _, DisruptionType.Repair _ ->
          disruption.pods().entrySet().stream()
              .filter(pod -> isUntouched(disruption, observed, pod.getKey(), pod.getValue()))
              .map(pod -> new ObjectRef(ObjectKind.POD, pod.getKey()))
              .toList();
    };
  }

  /** A pod on a lost Kubernetes node stays terminating until it is force-deleted. */
  private static boolean isUntouched(
      CurrentDisruption disruption, ObservedCluster observed, String name, Uid uid) {
    return observed.pods().stream()
        .anyMatch(
            pod ->
                pod.name().equals(name)
                    && pod.uid().equals(uid)
                    && !(disruption.type().replacesLostPod()
                        ? pod.forceDeleted()
                        : pod.terminating()));
  }
}
