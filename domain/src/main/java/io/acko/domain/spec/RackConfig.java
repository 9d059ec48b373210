package io.acko.domain.spec;

import io.acko.domain.json.JsonObject;
import java.util.List;
import java.util.Optional;

/**
 * {@code spec.rackConfig}.
 *
 * @param racks the racks. If the spec lists no racks, this list holds the implicit rack 0
 * @param maxIgnorablePods how many unready pods of a rack the safety checks may ignore
 */
public record RackConfig(
    List<Rack> racks,
    IntOrPercent maxIgnorablePods,
    Optional<IntOrPercent> rollingUpdateBatchSize) {

  public RackConfig {
    racks = List.copyOf(racks);
  }

  static RackConfig read(JsonObject config) {
    List<Rack> racks = config.objects("racks").map(Rack::read).toList();
    return new RackConfig(
        racks.isEmpty() ? List.of(Rack.IMPLICIT) : racks,
        IntOrPercent.read(config.get("maxIgnorablePods")).orElse(IntOrPercent.NONE),
        IntOrPercent.read(config.get("rollingUpdateBatchSize")));
  }
}
