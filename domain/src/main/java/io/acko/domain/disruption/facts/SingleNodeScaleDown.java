package io.acko.domain.disruption.facts;

import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.state.topology.RackStatefulSet;
import io.acko.domain.state.topology.RackTopology;
import io.acko.domain.status.PersistedOperatorState;

/**
 * Recognizes a scale-down from two pods to one. The same update has to lower the replication factor
 * to 1, which loses no data if the second pod is removed first.
 */
public final class SingleNodeScaleDown {
  private SingleNodeScaleDown() {}

  /** Returns whether one of two pods stays, and no earlier scale-down awaits its verification. */
  public static boolean isRequested(ObservedCluster observed, PersistedOperatorState state) {
    RackTopology topology = RackTopology.of(observed);
    return observed.resource().spec().size() == 1
        && topology.pods().size() == 2
        && topology.statefulSets().stream().mapToInt(RackStatefulSet::surplus).sum() == 1
        && state.journal().scaleDown().isEmpty();
  }
}
