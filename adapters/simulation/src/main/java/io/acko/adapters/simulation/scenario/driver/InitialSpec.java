package io.acko.adapters.simulation.scenario.driver;

import io.acko.domain.json.JsonObject;
import java.util.List;
import java.util.Optional;

/**
 * What stands before something is changed.
 *
 * @param cluster the whole cluster resource
 * @param templates whole templates, of which the cluster is built on the first if on any
 */
public record InitialSpec(String name, JsonObject cluster, List<JsonObject> templates) {
  public InitialSpec {
    templates = List.copyOf(templates);
  }

  /** The template that the cluster is built on. */
  public Optional<JsonObject> template() {
    return templates.stream().findFirst();
  }
}
