package io.acko.domain.disruption.facts;

import io.acko.domain.status.DisruptionType;
import io.acko.domain.status.RestartReason;
import java.util.Collections;
import java.util.List;

/**
 * A request to stop pods for a restart, repair, scale-down or hibernation. The safety checks decide
 * whether it is granted.
 *
 * @param pods pod names; exactly one for a repair or a scale-down
 */
public record DisruptionRequest(DisruptionType type, List<String> pods) {
  public DisruptionRequest {
    pods = List.copyOf(pods);
  }

  /** Requests that ready pods are restarted together. */
  public static DisruptionRequest restart(List<String> pods, RestartReason reason) {
    return new DisruptionRequest(new DisruptionType.Restart(reason), pods);
  }

  /** Requests that a pod that is not ready is replaced. */
  public static DisruptionRequest repair(String pod, RestartReason reason) {
    return new DisruptionRequest(new DisruptionType.Repair(reason), List.of(pod));
  }

  /** Requests that {@code pod}, the last of a StatefulSet's {@code replicas} pods, is removed. */
  public static DisruptionRequest scaleDown(String statefulSet, int replicas, String pod) {
    return new DisruptionRequest(
        new DisruptionType.ScaleDown(statefulSet, replicas, Collections.emptySortedMap()),
        List.of(pod));
  }

  /** Requests that all pods are stopped together. */
  public static DisruptionRequest hibernate(List<String> pods) {
    return new DisruptionRequest(new DisruptionType.Hibernation(), pods);
  }

  /** Returns the one pod of a repair or a scale-down. */
  String pod() {
    return pods.getFirst();
  }
}
