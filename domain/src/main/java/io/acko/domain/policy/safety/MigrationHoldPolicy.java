package io.acko.domain.policy.safety;

import io.acko.domain.aerospike.info.MigrationRequest;
import io.acko.domain.disruption.facts.AbsentMembers;
import io.acko.domain.disruption.facts.MigrationHold;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.policy.ReconcilePolicy;
import io.acko.domain.spec.MigrationSettings;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.status.DisruptionState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Annotates the pods with whether they must hold migrations when one of them leaves (ADR 0096).
 *
 * <p>When a pod leaves, the other Aerospike nodes normally copy its records to restore the
 * replication factor. If the copies would not fit, the nodes pause migrations while the pod is
 * away. That pause is called a hold.
 */
public final class MigrationHoldPolicy implements ReconcilePolicy {
  @Override
  public PolicyResult evaluate(ReconcileContext context) {
    // The deadline is the longest time that a hold may last. Zero means no hold.
    Duration deadline = MigrationHold.desired(context.safety());
    List<WriteStep> steps = new ArrayList<>();
    for (ObservedPod pod : context.observed().pods()) {
      if (pod.hasMigrationAgent()
          && pod.isServerStarted()
          && !has(context.observed(), pod, deadline)) {
        steps.add(
            WriteStep.Annotate.of(pod, ObjectNames.MIGRATION_HOLD, ObservedPod.holdText(deadline)));
      }
    }
    if (deadline.equals(MigrationSettings.NO_DEADLINE)) {
      AbsentMembers.of(context.safety()).ifPresent(absent -> steps.addAll(renew(context, absent)));
    }
    return PolicyResult.of(steps);
  }

  /**
   * Requests the hold again from restarted servers, because a server forgets the hold when it
   * restarts. Two such servers would start to copy records between them. A hold with a deadline is
   * not renewed, because the request would restart the deadline.
   */
  private static List<WriteStep> renew(ReconcileContext context, AbsentMembers absent) {
    DisruptionState history = context.operatorState().disruption();
    // If all remaining servers have restarted, only the history shows that there was a hold.
    boolean wasHeld =
        MigrationHold.isActive(context.safety())
            || absent.pods().stream().anyMatch(history::hasLeftAsPlanned);
    if (!wasHeld || absent.remaining().size() >= absent.formerSize()) {
      return List.of();
    }
    Set<String> restarted = history.lostNodes().keySet();
    return context.request(
        MigrationRequest.holdUntil(absent.formerSize()),
        (pod, node) ->
            restarted.contains(pod)
                && node.migrations().arePending()
                && !node.holdsMigrations()
                && node.migrationRequest().flatMap(MigrationRequest::fullSize).isEmpty());
  }

  /**
   * Returns whether the pod already has the desired setting. A pod takes the setting from its
   * annotation, or from the ConfigMap if it has no annotation. The pod's copy of the ConfigMap can
   * be a minute old, so the operator never relies on that copy for a hold. A pod without the
   * annotation therefore matches only if no hold is desired and the ConfigMap sets none.
   */
  private static boolean has(ObservedCluster observed, ObservedPod pod, Duration deadline) {
    return pod.migrationHold()
        .map(deadline::equals)
        .orElseGet(() -> deadline.isZero() && MigrationHold.inConfigMap(observed, pod).isZero());
  }
}
