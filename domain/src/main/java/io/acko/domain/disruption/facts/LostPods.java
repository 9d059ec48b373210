package io.acko.domain.disruption.facts;

import io.acko.domain.observation.NodeOutage;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.state.topology.RackTopology;
import io.acko.domain.status.PersistedOperatorState;
import java.util.List;
import java.util.Optional;

/**
 * Finds the pods whose Kubernetes node is lost. If the user has set {@code
 * spec.lifecycle.replaceLostPodsAfter}, the operator may replace them after that time.
 */
public final class LostPods {
  private LostPods() {}

  /**
   * Returns the pods that {@code replaceLostPodsAfter} applies to. The list is empty during a
   * hibernation or resume, when lost nodes are not tracked.
   */
  public static List<NodeOutage> candidates(
      ObservedCluster observed, PersistedOperatorState state) {
    return observed.resource().replaceLostPodsAfter().isEmpty() || state.hibernation().isPresent()
        ? List.of()
        : NodeOutage.of(observed).stream()
            .filter(outage -> outage.node().isLost())
            .filter(outage -> RackTopology.of(observed).pods().contains(outage.pod().name()))
            .toList();
  }

  /** Returns whether the replacement of this pod gets new local PVCs. */
  public static boolean replacesPvcs(SafetyContext context, String pod) {
    return outage(context).filter(outage -> outage.pod().name().equals(pod)).isPresent()
        && !LostPodVolumes.replaced(context.observed(), pod).isEmpty();
  }

  /** Returns the outage of the target, if it is a lost pod. */
  public static Optional<NodeOutage> outage(SafetyContext context) {
    return candidates(context.observed(), context.operatorState()).stream()
        .filter(outage -> context.targets().contains(outage.pod().name()))
        .findFirst();
  }
}
