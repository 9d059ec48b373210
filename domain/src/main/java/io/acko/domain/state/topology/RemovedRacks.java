package io.acko.domain.state.topology;

import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.spec.Rack;
import java.util.List;
import java.util.stream.Stream;

/**
 * Finds racks that were removed from the spec but still have pods, with their last applied
 * settings.
 *
 * <p>Their pods must still receive corrections: a pod that cannot start can be scaled down only
 * after a fixed image or configuration has reached it.
 */
public final class RemovedRacks {
  private RemovedRacks() {}

  public static List<Rack> of(ObservedCluster observed) {
    return RackTopology.of(observed).statefulSets().stream()
        .filter(set -> set.rack().isEmpty())
        .filter(set -> set.retainedReplicas() > 0 && !set.object().terminating())
        .map(set -> observed.resource().rack(set.id()))
        .toList();
  }

  /** Returns the racks of the spec, followed by the removed ones. */
  public static List<Rack> withDesired(ObservedCluster observed) {
    return Stream.concat(observed.spec().racks().stream(), of(observed).stream()).toList();
  }
}
