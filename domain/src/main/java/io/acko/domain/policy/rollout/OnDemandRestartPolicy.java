package io.acko.domain.policy.rollout;

import io.acko.domain.disruption.checks.PlannedRefills;
import io.acko.domain.disruption.facts.DisruptionRequest;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import io.acko.domain.status.OperationState;
import io.acko.domain.status.PodRestart;
import io.acko.domain.status.Reason;
import io.acko.domain.status.RestartReason;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Restarts the pods that the user lists in {@code spec.operations}, one at a time and after the
 * safety checks. Rollouts, repairs and scale-downs take priority.
 *
 * <p>A listed pod that is not ready is restarted earlier, by {@link RollingRestartPolicy}, because
 * it blocks the restart of every other pod.
 *
 * <p>A {@code WarmRestart} is carried out as an ordinary restart. The Go operator sends a signal
 * instead, but that signal crashes a Community Edition server (8.1.2).
 */
public final class OnDemandRestartPolicy implements ReconcilePolicy {

  @Override
  public PolicyResult evaluate(ReconcileContext context) {
    return context
        .operatorState()
        .operation()
        .filter(OperationState::isInProgress)
        .map(run -> advance(context, run))
        .orElseGet(PolicyResult.InSync::new);
  }

  /**
   * Restarts the next pod once the previously restarted pod is ready. It waits for that pod even if
   * {@code maxIgnorablePods} would let the safety checks ignore an unready pod.
   */
  private static PolicyResult advance(ReconcileContext context, OperationState run) {
    List<ObservedPod> remaining = remaining(context, run);
    if (remaining.size() < run.pendingPods().size()) {
      return awaitOthers(context, run, remaining);
    }
    return PlannedRefills.isStarting(
            context.observed(), context.operatorState(), remaining.getFirst())
        ? new PolicyResult.InSync()
        : restart(context, run, remaining.getFirst());
  }

  /**
   * Returns the pods that the operation has not restarted yet. Unready pods come first. Next are
   * pods that ran out of free storage blocks, because they may have missed writes.
   */
  private static List<ObservedPod> remaining(ReconcileContext context, OperationState run) {
    return context.topology().statefulSets().stream()
        .flatMap(set -> set.pods().reversed().stream())
        .flatMap(name -> context.observed().pod(name).stream())
        .filter(pod -> !pod.terminating() && run.isPending(pod.name(), pod.uid()))
        .sorted(
            Comparator.comparing(ObservedPod::ready)
                .thenComparing(
                    pod -> !context.operatorState().disruption().wasOutOfBlocks(pod.uid()))
                .thenComparingInt(pod -> refillOrder(context, pod)))
        .toList();
  }

  /**
   * Orders the pods for a refill, in which each pod restarts empty and gets its records from the
   * others. The pod that restarted most recently goes first. A crash may have brought deleted
   * records back on that pod, and restarting another pod would copy them.
   */
  private static int refillOrder(ReconcileContext context, ObservedPod pod) {
    int index =
        context.resource().status().restarts().stream()
            .map(PodRestart::pod)
            .toList()
            .indexOf(pod.name());
    return context.spec().requestsRefill() && index >= 0 ? index : Integer.MAX_VALUE;
  }

  private static PolicyResult restart(
      ReconcileContext context, OperationState run, ObservedPod pod) {
    return DisruptionPlanner.plan(
        context,
        DisruptionRequest.restart(List.of(pod.name()), RestartReason.of(run.kind())),
        "Restart of " + pod.name() + of(run),
        List.of(
            DisruptionPlanner.restartStep(
                context, pod, RestartReason.of(run.kind()).text() + of(run))));
  }

  private static PolicyResult awaitOthers(
      ReconcileContext context, OperationState run, List<ObservedPod> remaining) {
    List<String> names = remaining.stream().map(ObservedPod::name).toList();
    String others =
        run.pendingPods().keySet().stream()
            .filter(name -> !names.contains(name))
            .map(name -> name + problem(context, name))
            .collect(Collectors.joining(", "));
    return PolicyResult.waitFor(
        Reason.OPERATION_IN_PROGRESS,
        "Operation " + run.id() + " is waiting for restarted pods to become ready: " + others);
  }

  private static String problem(ReconcileContext context, String name) {
    return context
        .observed()
        .pod(name)
        .flatMap(ObservedPod::problem)
        .map(problem -> " (" + problem + ")")
        .orElse("");
  }

  private static String of(OperationState run) {
    return " for operation " + run.id();
  }
}
