package io.acko.domain.disruption.checks;

import io.acko.domain.disruption.facts.SafetyContext;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.status.Disruption;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Makes a disruption wait until the operator has recorded the current spec, earlier disruptions
 * have ended, and neither a pause nor the maintenance windows forbid it.
 */
final class TimingChecks {
  private TimingChecks() {}

  static List<String> generation(SafetyContext context) {
    ClusterResource resource = context.observed().resource();
    return resource.status().observedGeneration() == resource.generation()
        ? List.of()
        : List.of("the operator is still recording the new spec");
  }

  static List<String> checkNoOtherDisruption(SafetyContext context) {
    List<String> failures = new ArrayList<>();
    List<Disruption> started = context.operatorState().journal().started();
    // An unfinished restart or repair normally blocks a new disruption. There are two exceptions,
    // without which the earlier one might never finish: the new disruption stops the same pod
    // again, or the new disruption ends stalled migrations.
    boolean repairs =
        context.effect().endsStall()
            || (!context.targets().isEmpty()
                && started.stream()
                    .anyMatch(entry -> entry.pods().keySet().containsAll(context.targets())));
    started.stream()
        .filter(entry -> entry.isScaleDown() || !repairs)
        .map(entry -> describe(entry.pods().keySet()))
        .forEach(pods -> failures.add("the disruption of " + pods + " is still in progress"));
    context
        .operatorState()
        .disruption()
        .scaleDownRollback()
        .filter(
            rollback ->
                context.topology().isScaledBelow(rollback.statefulSet(), rollback.replicas()))
        .ifPresent(
            rollback -> failures.add(rollback.statefulSet() + " is rolling back a scale-down"));
    return failures;
  }

  private static String describe(Set<String> pods) {
    return pods.isEmpty() ? "a missing pod" : String.join(", ", pods);
  }

  static List<String> paused(SafetyContext context) {
    List<String> failures = new ArrayList<>();
    if (context.spec().paused()) {
      failures.add("reconciliation is paused; set spec.paused to false to continue");
    }
    if (context.observed().resource().deleting()) {
      failures.add("the cluster is being deleted");
    }
    return failures;
  }

  static List<String> maintenance(SafetyContext context) {
    if (context.spec().isMaintenanceTime(context.now())) {
      return List.of();
    }
    String wait =
        context
            .spec()
            .nextMaintenance(context.now())
            .map(next -> "the next maintenance window opens at " + next)
            .orElse("spec.maintenanceWindows has no valid window");
    return List.of(
        CanaryRollout.isRollout(context)
            ? wait + ", but a pod that is drained meanwhile returns with the new revision"
            : wait);
  }
}
