package io.acko.adapters.simulation.scenario.driver;

import io.acko.domain.json.FieldPath;
import io.acko.domain.json.FieldPath.Entry;
import io.acko.domain.json.FieldPath.Item;
import io.acko.domain.json.FieldPath.Step;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonNull;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonPrinter;
import io.acko.domain.json.JsonValue;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Sets one field of an object.
 *
 * @param path such as {@code spec.rackConfig.racks[0].zone}
 * @param value the new value; JSON null removes the field
 */
public record FieldEdit(String path, JsonValue value) {

  /** Returns the edited object, creating missing parents. */
  public JsonObject applyTo(JsonObject object) {
    return put(object, FieldPath.parse(path).steps()).asMap();
  }

  /** Returns the object after all these edits, in their order. */
  public static JsonObject applyAll(List<FieldEdit> edits, JsonObject object) {
    JsonObject changed = object;
    for (FieldEdit edit : edits) {
      changed = edit.applyTo(changed);
    }
    return changed;
  }

  static String describe(List<FieldEdit> edits) {
    return edits.stream()
        .map(edit -> edit.path() + " = " + JsonPrinter.print(edit.value()))
        .collect(Collectors.joining(", "));
  }

  private JsonValue put(JsonValue at, List<Step> steps) {
    if (steps.isEmpty()) {
      return value;
    }
    List<Step> rest = steps.subList(1, steps.size());
    return switch (steps.getFirst()) {
      case Entry(String name) when rest.isEmpty() && value instanceof JsonNull ->
          at.asMap().without(name);
      case Entry(String name) ->
          at.asMap().with(name, put(at.asMap().get(name).orElse(JsonObject.EMPTY), rest));
      case Item(int index) -> item(at.asList(), index, rest);
    };
  }

  private JsonValue item(JsonArray list, int index, List<Step> rest) {
    List<JsonValue> items = new ArrayList<>(list.items());
    if (index < items.size()) {
      items.set(index, put(items.get(index), rest));
    } else {
      items.add(put(JsonObject.EMPTY, rest));
    }
    return JsonArray.of(items);
  }
}
