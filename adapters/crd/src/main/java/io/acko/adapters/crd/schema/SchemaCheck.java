package io.acko.adapters.crd.schema;

import io.acko.adapters.crd.CustomResourceDefinitions;
import io.acko.domain.aerospike.parameter.NameSuggestions;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonBoolean;
import io.acko.domain.json.JsonNull;
import io.acko.domain.json.JsonNumber;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonString;
import io.acko.domain.json.JsonValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Holds an object against its definition, as the API server does, without one.
 *
 * <p>A field that the definition does not know is a misfit too: the API server would drop it
 * without a word, and kubectl refuses it for that reason.
 */
public final class SchemaCheck {
  private static final String METADATA = "metadata";

  /** What every object has and the definition says nothing of. */
  private static final Set<String> EVERY_OBJECT = Set.of("apiVersion", "kind", METADATA);

  private final Schema root;
  private final List<SchemaViolation> found = new ArrayList<>();

  private SchemaCheck(Schema root) {
    this.root = root;
  }

  /** Everything in which an object does not fit, in the order of its fields. */
  public static List<SchemaViolation> of(CustomResourceDefinitions definition, JsonObject object) {
    SchemaCheck check = new SchemaCheck(Schema.of(definition));
    // The API server ignores the status of an applied object, and ACKO may have written it.
    JsonObject own = object.without("status");
    for (String name : EVERY_OBJECT) {
      own = own.without(name);
    }
    object.get(METADATA).ifPresent(metadata -> check.value(METADATA, Schema.METADATA, metadata));
    check.map("", check.root, own);
    return List.copyOf(check.found);
  }

  private void value(String path, Schema schema, JsonValue value) {
    if (value instanceof JsonNull) {
      return; // stands for nothing: clients drop it
    }
    Optional<String> fault = ScalarCheck.fault(schema, value);
    if (fault.isPresent()) {
      add(path, value, fault.get(), ScalarCheck.advice(schema));
      return;
    }
    switch (value) {
      case JsonObject map -> map(path, schema, map);
      case JsonArray list -> list(path, schema, list);
      case JsonString _, JsonNumber _, JsonBoolean _, JsonNull _ -> {}
    }
  }

  private void map(String path, Schema schema, JsonObject map) {
    map.entries()
        .forEach(
            (name, value) ->
                schema
                    .property(name)
                    .or(schema::values)
                    .ifPresentOrElse(
                        inner -> value(below(path, name), inner, value),
                        () -> unknown(path, schema, name, value)));
    for (String name : schema.required()) {
      if (map.get(name).filter(value -> !(value instanceof JsonNull)).isEmpty()) {
        found.add(new SchemaViolation(below(path, name), "", "is missing", "add it"));
      }
    }
  }

  private void unknown(String path, Schema schema, String name, JsonValue value) {
    if (!schema.isOpen()) {
      List<String> known = List.copyOf(schema.properties().entries().keySet());
      add(
          below(path, name),
          value,
          "is no field of " + (path.isEmpty() ? "this kind" : path),
          name.equals("<<")
              ? "write the values out: merge keys are not part of YAML 1.2"
              : FieldLocator.of(root, name, value)
                  .map(places -> "move it to " + places)
                  .or(
                      () ->
                          NameSuggestions.nearest(name, known).stream()
                              .findFirst()
                              .map("write "::concat))
                  .orElse("remove it"));
    }
  }

  private void list(String path, Schema schema, JsonArray list) {
    int size = list.items().size();
    schema
        .number("minItems")
        .filter(least -> size < least)
        .ifPresent(least -> add(path, list, "has " + size + " items", "write at least " + least));
    schema
        .number("maxItems")
        .filter(most -> size > most)
        .ifPresent(most -> add(path, list, "has " + size + " items", "write at most " + most));
    for (int i = 0; i < size; i++) {
      JsonValue item = list.items().get(i);
      String here = path + "[" + i + "]";
      schema.items().ifPresent(inner -> value(here, inner, item));
    }
  }

  private void add(String path, JsonValue value, String message, String fix) {
    found.add(new SchemaViolation(path, value.asText().orElse(""), message, fix));
  }

  private static String below(String path, String name) {
    return path.isEmpty() ? name : path + "." + name;
  }
}
