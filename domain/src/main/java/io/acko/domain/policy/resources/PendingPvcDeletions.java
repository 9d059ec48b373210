package io.acko.domain.policy.resources;

import io.acko.domain.observation.ObservedPod;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.spec.Uid;
import io.acko.domain.state.storage.LocalPvcs;
import io.acko.domain.status.Disruption;
import io.acko.domain.status.DisruptionState;
import io.acko.domain.status.DisruptionType;
import java.util.List;
import java.util.SortedMap;

/**
 * Finishes a restart that deletes the pod's local PVCs. The operator deletes the pod first and the
 * PVCs second, so an operator crash in between leaves the PVCs behind.
 *
 * <p>The safety checks have already approved the loss of this replica. Even so, the PVCs are
 * deleted only while the pod is terminating and all other pods are ready. A pod that stops for any
 * other reason, such as a drain or a crash, keeps its PVCs (B020 in faults-of-other-operators.md).
 */
final class PendingPvcDeletions {
  private PendingPvcDeletions() {}

  static List<WriteStep> of(ReconcileContext context) {
    return context.operatorState().journal().started().stream()
        .filter(entry -> entry.type() instanceof DisruptionType.Restart)
        .filter(restart -> isStillApproved(restart, context.operatorState().disruption()))
        .flatMap(restart -> of(context, restart.pods()).stream())
        .toList();
  }

  /**
   * Returns whether the restart's approval still holds. It was given for the last stable cluster,
   * and ends if any other Aerospike node has left since.
   */
  private static boolean isStillApproved(Disruption restart, DisruptionState state) {
    return state
            .lastStable()
            .filter(stable -> stable.clusterKey().equals(restart.clusterKey()))
            .isPresent()
        && restart.pods().keySet().containsAll(state.lostNodes().keySet());
  }

  private static List<WriteStep> of(ReconcileContext context, SortedMap<String, Uid> restarted) {
    List<String> leaving =
        context.observed().pods().stream()
            .filter(ObservedPod::terminating)
            .filter(pod -> pod.uid().equals(restarted.get(pod.name())))
            .map(ObservedPod::name)
            .toList();
    return leaving.isEmpty() || !areOthersReady(context, restarted)
        ? List.of()
        : LocalPvcs.release(context.observed(), leaving);
  }

  private static boolean areOthersReady(
      ReconcileContext context, SortedMap<String, Uid> restarted) {
    return context.topology().pods().stream()
        .filter(name -> !restarted.containsKey(name))
        .allMatch(
            name -> context.observed().pod(name).filter(ObservedPod::isServerReady).isPresent());
  }
}
