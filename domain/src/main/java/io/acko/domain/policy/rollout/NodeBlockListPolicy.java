package io.acko.domain.policy.rollout;

import io.acko.domain.disruption.facts.DisruptionRequest;
import io.acko.domain.failure.Obstacle;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import io.acko.domain.policy.preflight.SuccessorCheck;
import io.acko.domain.status.Reason;
import io.acko.domain.status.RestartReason;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Moves pods off the Kubernetes nodes in {@code spec.k8sNodeBlockList}, one at a time and after the
 * safety checks.
 *
 * <p>A pod moves only if another Kubernetes node can run it and access its volumes; otherwise it
 * would stay Pending or be deleted repeatedly. This policy runs after the rolling restart, which
 * moves the outdated and the unready pods.
 */
public final class NodeBlockListPolicy implements ReconcilePolicy {
  /** Kubernetes nodes are not watched, so they are polled. */
  private static final Duration RECHECK = Duration.ofMinutes(1);

  @Override
  public PolicyResult evaluate(ReconcileContext context) {
    List<ObservedPod> blockedPods = blockedPods(context);
    if (blockedPods.isEmpty()) {
      return new PolicyResult.InSync();
    }
    return blockedPods.stream()
        .filter(pod -> SuccessorCheck.moveObstacle(context.observed(), pod).isEmpty())
        .findFirst()
        .map(pod -> move(context, pod))
        .orElseGet(() -> cannotMove(context, blockedPods.getFirst()));
  }

  /**
   * Returns the pods on blocked nodes, highest ordinal first. If any of these pods has a server
   * that is down, returns only the first such pod.
   */
  private static List<ObservedPod> blockedPods(ReconcileContext context) {
    Set<String> blocked = context.spec().blockedNodes();
    List<ObservedPod> all =
        context.topology().statefulSets().stream()
            .flatMap(set -> set.pods().reversed().stream())
            .flatMap(name -> context.observed().pod(name).stream())
            .filter(pod -> !pod.terminating() && pod.isOnAnyNodeOf(blocked))
            .toList();
    Optional<ObservedPod> down =
        all.stream().filter(pod -> pod.server().isKnownToBeDown()).findFirst();
    return down.map(List::of).orElse(all);
  }

  private static PolicyResult move(ReconcileContext context, ObservedPod pod) {
    String why =
        RestartReason.NODE_BLOCKED.text()
            + ": moving off Kubernetes node "
            + pod.nodeName().orElseThrow();
    return DisruptionPlanner.plan(
        context,
        DisruptionRequest.restart(List.of(pod.name()), RestartReason.NODE_BLOCKED),
        "Move of " + pod.name() + " off Kubernetes node " + pod.nodeName().orElseThrow(),
        List.of(DisruptionPlanner.restartStep(context, pod, why)));
  }

  private static PolicyResult cannotMove(ReconcileContext context, ObservedPod pod) {
    return PolicyResult.waitFor(
        Reason.NO_ELIGIBLE_NODE,
        SuccessorCheck.moveObstacle(context.observed(), pod)
            .orElse(Obstacle.of(""))
            .after(
                "%s cannot be moved off Kubernetes node %s, which is in spec.k8sNodeBlockList: "
                    .formatted(pod.name(), pod.nodeName().orElseThrow())),
        RECHECK);
  }
}
