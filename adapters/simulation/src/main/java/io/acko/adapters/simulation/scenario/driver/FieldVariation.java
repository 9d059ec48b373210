package io.acko.adapters.simulation.scenario.driver;

import io.acko.domain.json.JsonObject;
import java.util.List;
import java.util.stream.Collectors;

/**
 * An alternative value for one field.
 *
 * @param scene the initial spec
 * @param puts the edits to the cluster, or to the template for a template field
 * @param stays whether the change is irreversible
 */
public record FieldVariation(
    SpecLeafField leaf, InitialSpec scene, List<FieldEdit> puts, boolean stays) {
  public FieldVariation {
    puts = List.copyOf(puts);
  }

  /** Returns the object with the edits applied. */
  public JsonObject in(JsonObject object) {
    JsonObject changed = object;
    for (FieldEdit put : puts) {
      changed = put.in(changed);
    }
    return changed;
  }

  @Override
  public String toString() {
    return leaf.name()
        + " ("
        + scene.name()
        + ") "
        + puts.stream()
            .map(put -> put.path() + " = " + io.acko.domain.json.JsonPrinter.print(put.value()))
            .collect(Collectors.joining(", "));
  }
}
