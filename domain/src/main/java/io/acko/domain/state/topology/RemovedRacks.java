package io.acko.domain.state.topology;

import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.Rack;
import java.util.List;

/**
 * Racks that are no longer listed and still have pods, as they were last brought about.
 *
 * <p>Their pods are to leave, and those that do not start can neither serve nor leave before a
 * corrected image or file has reached them too.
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
    return RackTopology.of(observed).sets().stream()
        .filter(set -> set.wanted().isEmpty())
        .filter(set -> set.held() > 0 && !set.object().terminating())
        .map(set -> rack(set.id(), before))
        .toList();
  }

  /** One that was never brought about is taken for one that differs from no other. */
  private static Rack rack(int id, List<Rack> before) {
    return before.stream()
        .filter(rack -> rack.id() == id)
        .findFirst()
        .orElseGet(() -> Rack.withDefaults(id));
  }
}
