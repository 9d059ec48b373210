package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.engine.RandomStream;
import io.acko.adapters.simulation.engine.decision.ScheduledAction;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import java.util.List;

/** Chooses the pod that an action targets. */
final class TargetPod {
  private TargetPod() {}

  /**
   * Returns a random pod or, in a replay, the pod that was recorded for the action. If the recorded
   * pod does not exist, returns the last pod of the list.
   */
  static StoredObject pod(ScheduledAction scheduled, List<StoredObject> pods, RandomStream random) {
    String name = scheduled.text("pod", () -> pods.get(random.nextInt(pods.size())).key().name());
    return pods.stream()
        .filter(pod -> pod.key().name().equals(name))
        .findFirst()
        .orElseGet(pods::getLast);
  }
}
