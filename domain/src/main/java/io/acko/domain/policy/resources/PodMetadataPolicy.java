package io.acko.domain.policy.resources;

import io.acko.domain.manifest.PodMetadata;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.plan.WritePrecondition;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import java.util.ArrayList;
import java.util.List;

/** Applies {@code spec.podSpec.metadata} to the existing pods without restarting them. */
public final class PodMetadataPolicy implements ReconcilePolicy {
  @Override
  public PolicyResult evaluate(ReconcileContext context) {
    List<WriteStep> steps = new ArrayList<>();
    for (ObservedPod pod : context.observed().pods()) {
      context
          .topology()
          .forPod(pod.name())
          .filter(_ -> !pod.terminating())
          .flatMap(set -> PodMetadata.patch(pod, set.object()))
          .map(patch -> new WriteStep.MergeMetadata(pod.ref(), patch, WritePrecondition.of(pod)))
          .ifPresent(steps::add);
    }
    return PolicyResult.of(steps);
  }
}
