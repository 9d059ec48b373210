package io.acko.adapters.simulation.scenario.driver;

import io.acko.domain.json.JsonObject;
import java.util.List;
import java.util.stream.Collectors;

/**
 * One way in which a leaf can be otherwise.
 *
 * @param scene what there is before
 * @param puts what is written into the cluster or, for a leaf of the template, into that
 * @param stays whether it cannot be taken back once a cluster has it
 */
public record FieldVariation(
    SpecLeafField leaf, InitialSpec scene, List<FieldEdit> puts, boolean stays) {
  public FieldVariation {
    puts = List.copyOf(puts);
  }

  /** The object that the leaf is of, with it. */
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
