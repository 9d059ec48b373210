package io.acko.domain.cluster;

import io.acko.domain.document.MapValue;
import java.util.List;
import java.util.Optional;

/**
 * {@code spec.rackConfig}.
 *
 * @param racks never empty; holds the implicit rack 0 if the spec lists none
 * @param maxIgnorablePods how many unready pods of a rack the safety checks may ignore
 */
public record RackConfig(
    List<Rack> racks, PodShare maxIgnorablePods, Optional<PodShare> rollingUpdateBatchSize) {

  public RackConfig {
    racks = List.copyOf(racks);
  }

  static RackConfig read(MapValue config) {
    List<Rack> racks = config.list("racks").maps().stream().map(Rack::read).toList();
    return new RackConfig(
        racks.isEmpty() ? List.of(Rack.IMPLICIT) : racks,
        PodShare.read(config.get("maxIgnorablePods")).orElse(PodShare.NONE),
        PodShare.read(config.get("rollingUpdateBatchSize")));
  }
}
