package io.acko.domain.policy.rollout;

import io.acko.domain.api.Provisional;
import io.acko.domain.disruption.checks.PlannedRefills;
import io.acko.domain.disruption.facts.DisruptionRequest;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import io.acko.domain.status.RestartReason;
import java.util.List;
import java.util.Optional;

/**
 * Replaces outdated pods, after the safety checks.
 *
 * <p>Unhealthy outdated pods go first, because the cluster cannot become stable without them. Then
 * one pod is restarted, and the rest follow in batches. Each batch waits until the previous one has
 * rejoined and migrations have finished, so a bad change affects only the first pod. An up-to-date
 * pod is not replaced for being unready, unless its local volume is lost, {@code spec.operations}
 * requests its restart, its Kubernetes node is blocked, or the cluster has recovered without its
 * running server.
 */
@Provisional(only = {"new", "evaluate"})
public final class RollingRestartPolicy implements ReconcilePolicy {

  @Override
  public PolicyResult evaluate(ReconcileContext context) {
    RollingRestartPlan rollout = RollingRestartPlan.of(context.safety());
    Optional<ObservedPod> broken =
        rollout.nextRepair().filter(pod -> needsRepair(context, rollout, pod));
    // During a resume from hibernation, only broken pods are replaced. The others get the new
    // revision afterwards.
    List<ObservedPod> next =
        context.resource().hasStoppedForHibernation() ? List.of() : rollout.next();
    // A pod that is due to restart with empty storage (a refill) may have only just started. The
    // policy gives the pod time to become Ready. If the pod were replaced while it is running but
    // unready, it would keep its storage. A pod that keeps being killed gets no such time.
    if (broken
        .or(() -> next.stream().findFirst())
        .filter(pod -> !rollout.isDown(pod))
        .filter(pod -> PlannedRefills.isStarting(context.observed(), context.operatorState(), pod))
        .isPresent()) {
      return new PolicyResult.InSync();
    }
    if (broken.isPresent()) {
      return PodRepair.plan(context, rollout, broken.get());
    }
    return next.isEmpty() ? new PolicyResult.InSync() : restart(context, rollout, next);
  }

  /**
   * During a resume from hibernation, only pods that are down are repaired. The other unready pods
   * are only waiting for the pods that are down.
   */
  private static boolean needsRepair(
      ReconcileContext context, RollingRestartPlan rollout, ObservedPod pod) {
    return context.operatorState().hibernation().isEmpty() || rollout.isDown(pod);
  }

  private static PolicyResult restart(
      ReconcileContext context, RollingRestartPlan rollout, List<ObservedPod> pods) {
    List<String> names = pods.stream().map(ObservedPod::name).toList();
    RestartReason reason = rollout.reason(pods.getFirst());
    return DisruptionPlanner.plan(
        context,
        DisruptionRequest.restart(names, reason),
        "Restart of " + String.join(", ", names),
        pods.stream()
            .map(pod -> DisruptionPlanner.restartStep(context, pod, rollout.explanation(pod)))
            .toList());
  }
}
