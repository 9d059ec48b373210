package io.acko.domain.policy.rollout;

import io.acko.domain.disruption.facts.DisruptionRequest;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.state.storage.LostLocalPvcs;
import io.acko.domain.status.RestartReason;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Plans a repair: the replacement of a broken pod that cannot recover by itself, for example
 * because its configuration is outdated or its local volume is gone.
 */
public final class PodRepair {
  private PodRepair() {}

  /**
   * Returns whether a broken pod can be replaced now. If so, other policies must not wait for that
   * pod, because their wait would block the repair.
   */
  public static boolean isPossible(ReconcileContext context) {
    RollingRestartPlan rollout = RollingRestartPlan.of(context.safety());
    return rollout.nextRepair().filter(pod -> isSafeRepair(context, rollout, pod)).isPresent();
  }

  /** Returns the replacement of a pod whose local volume is gone, if it is safe now. */
  static Optional<PolicyResult> replaceLostVolume(ReconcileContext context) {
    Optional<ObservedPod> lost = LostLocalPvcs.firstBlockedPod(context.observed());
    if (lost.isEmpty()) {
      return Optional.empty();
    }
    RollingRestartPlan rollout = RollingRestartPlan.of(context.safety());
    return lost.filter(pod -> isSafeRepair(context, rollout, pod))
        .map(pod -> plan(context, rollout, pod));
  }

  private static boolean isSafeRepair(
      ReconcileContext context, RollingRestartPlan rollout, ObservedPod pod) {
    return context.isSafe(DisruptionRequest.repair(pod.name(), rollout.reason(pod)));
  }

  /** Returns the replacement, or the reason why it waits. */
  static PolicyResult plan(ReconcileContext context, RollingRestartPlan rollout, ObservedPod pod) {
    RestartReason reason = rollout.reason(pod);
    // The usual restart step may be an eviction, which a PDB could refuse forever. The pod is
    // deleted directly if its server is down, if the cluster has never formed, or if
    // there is no other pod.
    boolean guarded = !rollout.isDown(pod) && context.hasEverFormed() && rollout.hasOthersThan(pod);
    String why = "the pod was already not ready and needed a restart: " + reason.text();
    List<WriteStep> steps = new ArrayList<>(LostLocalPvcs.release(context.observed(), pod));
    steps.add(
        guarded
            ? DisruptionPlanner.restartStep(context, pod, reason.text())
            : WriteStep.Delete.of(pod, why));
    return DisruptionPlanner.plan(
        context,
        DisruptionRequest.repair(pod.name(), reason),
        "Replacement of " + pod.name(),
        steps);
  }
}
