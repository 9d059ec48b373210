package io.acko.domain.policy.safety;

import io.acko.domain.aerospike.info.MigrationRequest;
import io.acko.domain.disruption.checks.LostPodChecks;
import io.acko.domain.disruption.facts.LostPods;
import io.acko.domain.disruption.facts.MigrationHold;
import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.status.PersistedOperatorState;
import io.acko.domain.status.Refill;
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
    steps.addAll(
        context.request(
            MigrationRequest.RESTORE,
            (_, node) -> node.holdsMigrations() && awaitsCopy(context, node)));
    return PolicyResult.of(steps);
  }

  /** A pod that leaves does not know whether it will return, or only after the copying. */
  private static boolean awaitsCopy(ReconcileContext context, AerospikeNodeInfo node) {
    PersistedOperatorState state = context.operatorState();
    List<String> members = context.safety().members();
    boolean wasRemoved =
        state.journal().scaleDown().isPresent() && node.membership().size().is(members.size());
    boolean isDueForReplacement =
        members.stream().anyMatch(context.safety()::hasLostVolume)
            || LostPods.candidates(context.observed(), state).stream()
                .flatMap(outage -> LostPodChecks.dueAt(context.observed(), state, outage).stream())
                .anyMatch(due -> !due.isAfter(context.now()));
    return wasRemoved
        || isDueForReplacement
        || state.disruption().refill().filter(Refill::awaitsMigrations).isPresent();
  }

  /** A pod's copy of the ConfigMap can be a minute old, so only the annotation proves a hold. */
  private static boolean has(ObservedCluster observed, ObservedPod pod, Duration deadline) {
    return pod.migrationHold()
        .map(deadline::equals)
        .orElseGet(() -> deadline.isZero() && MigrationHold.inConfigMap(observed, pod).isZero());
  }
}
