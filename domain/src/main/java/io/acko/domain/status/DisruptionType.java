package io.acko.domain.status;

import io.acko.domain.json.ImmutableSortedMap;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The ways in which the operator stops pods, together called disruptions. A policy requests a
 * disruption, and the status records it.
 */
public sealed interface DisruptionType {

  /** Returns whether this replaces a pod whose Kubernetes node is lost. */
  default boolean replacesLostPod() {
    return this instanceof Repair repair && repair.reason() == RestartReason.NODE_LOST;
  }

  /** Returns whether both describe the same disruption. Record counts are ignored. */
  default boolean isSameAs(DisruptionType other) {
    return this instanceof ScaleDown(String set, int replicas, var _)
        ? other instanceof ScaleDown scaleDown
            && set.equals(scaleDown.statefulSet())
            && replicas == scaleDown.replicas()
        : equals(other);
  }

  /**
   * Restarts ready pods.
   *
   * @param refill present if the pod will restart with empty storage; absent until the disruption
   *     is recorded
   */
  record Restart(RestartReason reason, Optional<RefillPlan> refill) implements DisruptionType {
    public Restart(RestartReason reason) {
      this(reason, Optional.empty());
    }
  }

  /**
   * Replaces a pod that is not ready.
   *
   * @param refill has the same meaning as in {@link Restart}
   */
  record Repair(RestartReason reason, Optional<RefillPlan> refill) implements DisruptionType {
    public Repair(RestartReason reason) {
      this(reason, Optional.empty());
    }
  }

  /**
   * Removes the last pod of a StatefulSet.
   *
   * @param replicas the replica count before the scale-down
   * @param recordCounts the record count of each namespace before the scale-down, without the
   *     records whose loss the user accepts; empty until the disruption is recorded
   */
  record ScaleDown(String statefulSet, int replicas, SortedMap<String, Long> recordCounts)
      implements DisruptionType {
    public ScaleDown {
      recordCounts = ImmutableSortedMap.copyOf(recordCounts);
    }
  }

  /** Stops all pods at once and keeps their volumes. */
  record Hibernation() implements DisruptionType {}
}
