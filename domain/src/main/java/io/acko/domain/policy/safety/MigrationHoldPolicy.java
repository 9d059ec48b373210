package io.acko.domain.policy.safety;

import io.acko.domain.aerospike.info.MigrationRequest;
import io.acko.domain.disruption.facts.MigrationHold;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import io.acko.domain.spec.ObjectNames;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Tells the pods whether to hold migrations when one of them leaves (ADR 0096). */
public final class MigrationHoldPolicy implements ReconcilePolicy {
  @Override
  public PolicyResult evaluate(ReconcileContext context) {
    Duration deadline = MigrationHold.desired(context.safety());
    List<WriteStep> steps = new ArrayList<>();
    for (ObservedPod pod : context.observed().pods()) {
      if (pod.hasMigrationAgent()
          && pod.isServerStarted()
          && !has(context.observed(), pod, deadline)) {
        steps.add(
            WriteStep.Annotate.of(
                pod, ObjectNames.MIGRATION_HOLD, String.valueOf(deadline.toSeconds())));
      }
    }
    // A pod that leaves does not know that it will not return.
    if (context.operatorState().journal().scaleDown().isPresent()) {
      steps.addAll(
          context.request(
              MigrationRequest.RESTORE,
              (_, node) ->
                  node.holdsMigrations()
                      && node.membership().size().is(context.safety().members().size())));
    }
    return PolicyResult.of(steps);
  }

  /** A pod's copy of the ConfigMap can be a minute old, so only the annotation proves a hold. */
  private static boolean has(ObservedCluster observed, ObservedPod pod, Duration deadline) {
    return pod.migrationHold()
        .map(deadline::equals)
        .orElseGet(() -> deadline.isZero() && MigrationHold.inConfigMap(observed, pod).isZero());
  }
}
