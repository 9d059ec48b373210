package io.acko.domain.state.topology;

import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.Rack;
import java.util.List;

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
    List<Rack> before =
        observed
            .resource()
            .status()
            .appliedSpec()
            .map(spec -> ClusterSpec.read(spec).racks())
            .orElse(List.of());
    return RackTopology.of(observed).statefulSets().stream()
        .filter(set -> set.rack().isEmpty())
        .filter(set -> set.replicasIncludingHibernated() > 0 && !set.object().terminating())
        .map(set -> rack(set.id(), before))
        .toList();
  }

  /** A rack that was never applied gets the default settings. */
  private static Rack rack(int id, List<Rack> before) {
    return before.stream()
        .filter(rack -> rack.id() == id)
        .findFirst()
        .orElseGet(() -> Rack.withDefaults(id));
  }
}
