package io.acko.adapters.simulation.scenario;

import io.acko.adapters.simulation.engine.RandomStream;
import io.acko.adapters.simulation.engine.decision.ScheduledAction;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import java.util.List;

/** The pod that something is done to. */
final class TargetPod {
  private TargetPod() {}

  /** The decided one, or the last where the cluster has become too small to have it. */
  static StoredObject pod(ScheduledAction turn, List<StoredObject> pods, RandomStream chance) {
    String name = turn.text("pod", () -> pods.get(chance.below(pods.size())).key().name());
    return pods.stream()
        .filter(pod -> pod.key().name().equals(name))
        .findFirst()
        .orElseGet(pods::getLast);
  }
}
