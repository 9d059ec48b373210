package io.acko.domain.disruption;

import io.acko.domain.observation.ClusterResource;
import io.acko.domain.status.CurrentDisruption;
import io.acko.domain.status.ScaleDownRollback;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Checks whether a disruption may start at this time. */
final class TimingChecks {
  private TimingChecks() {}

  static List<String> generation(SafetyContext context) {
    ClusterResource resource = context.observed().resource();
    return resource.status().observedGeneration() == resource.generation()
        ? List.of()
        : List.of("status.observedGeneration is behind metadata.generation");
  }

  static List<String> checkNoOtherDisruption(SafetyContext context) {
    List<String> failures = new ArrayList<>();
    context
        .operatorState()
        .disruption()
        .current()
        .filter(other -> isUnderWay(other, context))
        .ifPresent(other -> failures.add(unfinished(other.pods().keySet())));
    context
        .operatorState()
        .disruption()
        .scaleDown()
        .ifPresent(leaving -> failures.add(unfinished(leaving.pods().keySet())));
    context
        .operatorState()
        .disruption()
        .scaleDownRollback()
        .filter(rollback -> isMissing(rollback, context))
        .ifPresent(
            rollback -> failures.add(rollback.statefulSet() + " is rolling back a scale-down"));
    return failures;
  }

  private static String unfinished(Set<String> pods) {
    return "the disruption of "
        + (pods.isEmpty() ? "a missing pod" : String.join(", ", pods))
        + " is still in progress";
  }

  /** Returns whether a disruption of different pods has started. */
  private static boolean isUnderWay(CurrentDisruption other, SafetyContext context) {
    return DisruptionProgress.hasStarted(other, context.observed())
        && !other.pods().keySet().equals(Set.copyOf(context.targets()));
  }

  private static boolean isMissing(ScaleDownRollback rollback, SafetyContext context) {
    return context
        .topology()
        .named(rollback.statefulSet())
        .filter(set -> set.replicasIncludingHibernated() >= rollback.replicas())
        .isEmpty();
  }
}
