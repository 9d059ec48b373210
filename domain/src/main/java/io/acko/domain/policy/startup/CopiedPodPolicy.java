package io.acko.domain.policy.startup;

import io.acko.domain.observation.CopiedRack;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import java.util.Optional;

/**
 * Handles pods that a tool such as Velero has copied from another Kubernetes namespace ({@link
 * CopiedRack}). Their annotations still hold the operator's instructions for the original pods, and
 * this policy clears them. Otherwise a pod would advertise the address of the original pod, or
 * erase a restored volume.
 *
 * <p>The pods are not deleted instead, because Velero's file system backup restores the volumes
 * through them.
 */
public final class CopiedPodPolicy implements ReconcilePolicy {

  @Override
  public PolicyResult evaluate(ReconcileContext context) {
    return PolicyResult.of(
        context.observed().pods().stream()
            .filter(pod -> CopiedRack.awaitedBy(context.observed(), pod).isPresent())
            .flatMap(pod -> clear(pod).stream())
            .toList());
  }

  /** Clears one annotation per reconcile, because each write changes the pod's resourceVersion. */
  private static Optional<WriteStep> clear(ObservedPod pod) {
    return CopiedRack.instruction(pod).map(name -> WriteStep.Annotate.of(pod, name, ""));
  }
}
