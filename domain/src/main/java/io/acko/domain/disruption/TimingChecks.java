package io.acko.domain.disruption;

import io.acko.domain.observation.ClusterResource;
import io.acko.domain.status.PendingDisruption;
import io.acko.domain.status.ScaleDownRollback;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Whether this is a time for disruptions at all. */
final class TimingChecks {
  private TimingChecks() {}

  static List<String> generation(SafetyContext scene) {
    ClusterResource resource = scene.observed().resource();
    return resource.status().observedGeneration() == resource.generation()
        ? List.of()
        : List.of("the status does not tell of this spec yet");
  }

  static List<String> paused(SafetyContext scene) {
    List<String> against = new ArrayList<>();
    if (scene.spec().paused()) {
      against.add("the cluster is paused");
    }
    if (scene.observed().resource().deleting()) {
      against.add("the cluster is being deleted");
    }
    return against;
  }

  static List<String> maintenance(SafetyContext scene) {
    return scene.spec().isMaintenanceTime(scene.now())
        ? List.of()
        : List.of(
            scene
                .spec()
                .nextMaintenance(scene.now())
                .map(next -> "no maintenance window is open before " + next)
                .orElse("no maintenance window can be read"));
  }

  static List<String> alone(SafetyContext scene) {
    List<String> against = new ArrayList<>();
    scene
        .ledger()
        .disruption()
        .current()
        .filter(other -> isUnderWay(other, scene))
        .ifPresent(other -> against.add(unfinished(other.pods().keySet())));
    scene
        .ledger()
        .disruption()
        .scaleDown()
        .ifPresent(leaving -> against.add(unfinished(leaving.pods().keySet())));
    scene
        .ledger()
        .disruption()
        .scaleDownRollback()
        .filter(undone -> isMissing(undone, scene))
        .ifPresent(undone -> against.add(undone.statefulSet() + " is being put back"));
    return against;
  }

  private static String unfinished(Set<String> pods) {
    return "what was done to "
        + (pods.isEmpty() ? "a pod that was not there" : String.join(", ", pods))
        + " is not over yet";
  }

  /** Whether another disruption has begun than that of the very same pods. */
  private static boolean isUnderWay(PendingDisruption other, SafetyContext scene) {
    return DisruptionProgress.isBegun(other, scene.observed())
        && !other.pods().keySet().equals(Set.copyOf(scene.subjects()));
  }

  private static boolean isMissing(ScaleDownRollback undone, SafetyContext scene) {
    return scene
        .formation()
        .named(undone.statefulSet())
        .filter(set -> set.held() >= undone.replicas())
        .isEmpty();
  }
}
