package io.acko.domain.policy.preflight;

import io.acko.domain.observation.ObservedPod;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import java.util.List;
import java.util.stream.Stream;

/**
 * Deletes the preflight pods, which test a change before it is applied, when they are no longer
 * needed. A pod is no longer needed when the change was applied, superseded or paused, or when the
 * status has recorded the failure. A retry therefore runs a new pod.
 */
public final class PreflightCleanupPolicy implements ReconcilePolicy {
  @Override
  public PolicyResult evaluate(ReconcileContext context) {
    List<ObservedPod> pods = context.observed().preflight().pods();
    List<String> needed =
        pods.isEmpty() || !mayTest(context)
            ? List.of()
            : Stream.concat(ofChange(context).stream(), ofAgentImage(context).stream()).toList();
    return PolicyResult.of(
        pods.stream()
            .filter(pod -> !pod.terminating() && !needed.contains(pod.name()))
            .<WriteStep>map(pod -> WriteStep.Delete.of(pod, "the preflight has ended"))
            .toList());
  }

  private static List<String> ofAgentImage(ReconcileContext context) {
    return AgentImageTrial.of(context.observed())
        .map(trial -> trial.podsToKeep(context.now()))
        .orElse(List.of());
  }

  private static boolean mayTest(ReconcileContext context) {
    return !context.resource().deleting()
        && !context.spec().paused()
        && context.validation().errors(/* running= */ true).isEmpty();
  }

  private static List<String> ofChange(ReconcileContext context) {
    List<Preflight> ofChange = Preflight.of(context.observed(), context.cache());
    return ofChange.isEmpty()
        ? RestartPreflight.podsToKeep(context)
        : ofChange.stream()
            .flatMap(preflight -> preflight.podsToKeep(context.now()).stream())
            .toList();
  }
}
