package io.acko.adapters.simulation.scenario.driver;

import io.acko.domain.json.JsonObject;
import java.util.List;
import java.util.Optional;

/**
 * A named starting point for spec changes.
 *
 * @param templates the templates; the cluster references the first
 */
public record InitialSpec(String name, JsonObject cluster, List<JsonObject> templates) {
  public InitialSpec {
    templates = List.copyOf(templates);
  }

  public Optional<JsonObject> template() {
    return templates.stream().findFirst();
  }
}
