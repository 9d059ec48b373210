package io.acko.domain.policy.rollout;

import io.acko.domain.disruption.checks.LostPodChecks;
import io.acko.domain.disruption.facts.LostPodVolumes;
import io.acko.domain.disruption.facts.LostPods;
import io.acko.domain.observation.NodeOutage;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.plan.WritePrecondition;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import io.acko.domain.state.storage.Pvc;
import java.util.ArrayList;
import java.util.List;

/**
 * Implements {@code spec.lifecycle.replaceLostPodsAfter}: force-deletes a pod whose Kubernetes node
 * is lost, so that its StatefulSet creates it on another node (ADR 0081). It also replaces a pod
 * whose local volume is gone, if {@code deleteLocalStorageOnRestart} allows that. Both settings are
 * read from the last spec that passed all checks, so a newer spec that waits or fails does not
 * delay the replacement.
 *
 * <p>While a safety check fails, the policy does not replace the pod. It does not return a wait
 * either, because a wait would block the changes and repairs that can make the check pass. The
 * condition {@code DisruptionBlocked} reports the check.
 */
public final class LostPodPolicy implements ReconcilePolicy {
  @Override
  public PolicyResult evaluate(ReconcileContext context) {
    return LostPods.candidates(context.observed(), context.operatorState()).stream()
        .filter(outage -> context.isSafe(LostPodChecks.request(outage)))
        .findFirst()
        .map(outage -> replace(context, outage))
        .or(() -> PodRepair.replaceLostVolume(context))
        .orElseGet(PolicyResult.InSync::new);
  }

  /**
   * Deletes the PVCs first. No new pod can mount a terminating PVC, so a crash between the writes
   * cannot put the replacement on the old volume.
   */
  private static PolicyResult replace(ReconcileContext context, NodeOutage outage) {
    ObservedPod pod = outage.pod();
    List<Pvc> pvcs = LostPodVolumes.replaced(context.observed(), pod.name());
    String why = outage.node().text();
    List<WriteStep> steps = new ArrayList<>();
    pvcs.stream()
        .map(Pvc::object)
        .filter(pvc -> !pvc.terminating())
        .map(pvc -> WriteStep.Delete.of(pvc, why))
        .forEach(steps::add);
    steps.add(
        new WriteStep.RestartPod(
            pod.name(),
            WritePrecondition.of(pod),
            pvcs.isEmpty() ? why : why + "; its local PVCs are replaced too",
            WriteStep.RemovalMethod.FORCE));
    return DisruptionPlanner.plan(
        context, LostPodChecks.request(outage), "Replacement of " + pod.name(), steps);
  }
}
