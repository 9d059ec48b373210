package io.acko.adapters.simulation.scenario.driver;

import io.acko.domain.json.JsonObject;
import java.util.List;
import java.util.stream.Collectors;

/**
 * An alternative value for one field.
 *
 * @param initialSpec the initial spec
 * @param edits the edits to the cluster, or to the template for a template field
 * @param irreversible whether the change is irreversible
 */
public record FieldVariation(
    SpecLeafField leaf, InitialSpec initialSpec, List<FieldEdit> edits, boolean irreversible) {
  public FieldVariation {
    edits = List.copyOf(edits);
  }

  /** Returns the object with the edits applied. */
  public JsonObject applyTo(JsonObject object) {
    JsonObject changed = object;
    for (FieldEdit put : edits) {
      changed = put.applyTo(changed);
    }
    return changed;
  }

  @Override
  public String toString() {
    return leaf.name()
        + " ("
        + initialSpec.name()
        + ") "
        + edits.stream()
            .map(put -> put.path() + " = " + io.acko.domain.json.JsonPrinter.print(put.value()))
            .collect(Collectors.joining(", "));
  }
}
