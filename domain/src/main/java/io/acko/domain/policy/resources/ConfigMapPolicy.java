package io.acko.domain.policy.resources;

import io.acko.domain.api.Provisional;
import io.acko.domain.observation.CopiedRack;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ObjectRef;
import java.util.ArrayList;
import java.util.List;

/** Keeps each rack's ConfigMap in sync with the spec. */
@Provisional(only = {"new", "evaluate"})
public final class ConfigMapPolicy implements ReconcilePolicy {
  @Override
  public PolicyResult evaluate(ReconcileContext context) {
    List<WriteStep> steps = new ArrayList<>(ConfigMapSteps.of(context));
    List<ObjectRef> written = steps.stream().map(WriteStep::target).toList();
    // A pod that was copied from another Kubernetes namespace waits for the new ConfigMap. The
    // kubelet refreshes a mounted ConfigMap only about once a minute, or when the pod changes.
    // Annotating the pod therefore shortens its wait.
    for (ObservedPod pod : context.observed().pods()) {
      CopiedRack.awaitedBy(context.observed(), pod)
          .filter(rack -> written.contains(context.names().configMap(rack.id())))
          .map(rack -> WriteStep.Annotate.of(pod, ObjectNames.COPIED_FROM, rack.origin()))
          .ifPresent(steps::add);
    }
    return PolicyResult.of(steps);
  }
}
