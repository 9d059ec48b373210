package io.acko.adapters.simulation.scenario.driver;

import io.acko.domain.json.JsonObject;
import java.util.List;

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
    return FieldEdit.applyAll(edits, object);
  }

  @Override
  public String toString() {
    return leaf.name() + " (" + initialSpec.name() + ") " + FieldEdit.describe(edits);
  }
}
