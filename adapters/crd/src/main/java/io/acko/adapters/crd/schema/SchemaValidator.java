package io.acko.adapters.crd.schema;

import io.acko.adapters.crd.CustomResourceDefinitions;
import io.acko.domain.aerospike.parameter.NameSuggestions;
import io.acko.domain.failure.Severity;
import io.acko.domain.failure.ValidationFinding;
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
 * Validates an object against its CRD schema without an API server.
 *
 * <p>Unknown fields are violations too, as in kubectl's strict validation.
 */
public final class SchemaValidator {
  private static final String METADATA = "metadata";

  /** Fields that every object has and the CRD does not describe. */
  private static final Set<String> COMMON_FIELDS = Set.of("apiVersion", "kind", METADATA);

  private final Schema root;
  private final List<ValidationFinding> found = new ArrayList<>();

  private SchemaValidator(Schema root) {
    this.root = root;
  }

  /** Returns all violations, in field order. */
  public static List<ValidationFinding> of(
      CustomResourceDefinitions definition, JsonObject object) {
    SchemaValidator check = new SchemaValidator(Schema.of(definition));
    // Do not validate the status. The API server ignores it when a user applies the object, and
    // it may have been written by the Go operator.
    JsonObject own = object.without("status");
    for (String name : COMMON_FIELDS) {
      own = own.without(name);
    }
    object.get(METADATA).ifPresent(metadata -> check.value(METADATA, Schema.METADATA, metadata));
    check.map("", check.root, own);
    return List.copyOf(check.found);
  }

  /** Returns the finding for a field that violates the schema. */
  public static ValidationFinding violation(String path, String value, String message, String fix) {
    return new ValidationFinding("schema", Severity.ERROR, path, value, message, fix);
  }

  private void value(String path, Schema schema, JsonValue value) {
    if (value instanceof JsonNull) {
      return; // Clients drop null values.
    }
    Optional<String> fault = ValueValidator.violation(schema, value);
    if (fault.isPresent()) {
      add(path, value, fault.get(), ValueValidator.suggestedFix(schema, value));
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
                        inner -> value(child(path, name), inner, value),
                        () -> unknown(path, schema, name, value)));
    for (String name : schema.required()) {
      if (map.get(name).filter(value -> !(value instanceof JsonNull)).isEmpty()) {
        found.add(violation(child(path, name), "", "is missing", "add it"));
      }
    }
  }

  private void unknown(String path, Schema schema, String name, JsonValue value) {
    Optional<String> replacement = VendorFields.replacement(path, name);
    if (replacement.isPresent()) {
      add(child(path, name), value, "is not a field of " + path, replacement.get());
      return;
    }
    if (!schema.isFreeForm()) {
      List<String> known = List.copyOf(schema.properties().entries().keySet());
      add(
          child(path, name),
          value,
          "is not a field of " + (path.isEmpty() ? "this kind" : path),
          FieldLocator.of(root, name, value)
              .map(places -> "move it to " + places)
              .or(
                  () ->
                      NameSuggestions.nearest(name, known).stream()
                          .findFirst()
                          .map("rename it to "::concat))
              .orElse("remove it"));
    }
  }

  private void list(String path, Schema schema, JsonArray list) {
    int size = list.items().size();
    schema
        .number("minItems")
        .filter(least -> size < least)
        .ifPresent(least -> add(path, list, "has " + size + " items", "use at least " + least));
    schema
        .number("maxItems")
        .filter(most -> size > most)
        .ifPresent(most -> add(path, list, "has " + size + " items", "use at most " + most));
    for (int i = 0; i < size; i++) {
      JsonValue item = list.items().get(i);
      String here = path + "[" + i + "]";
      schema.items().ifPresent(inner -> value(here, inner, item));
    }
  }

  private void add(String path, JsonValue value, String message, String fix) {
    found.add(violation(path, value.asText().orElse(""), message, fix));
  }

  private static String child(String path, String name) {
    return path.isEmpty() ? name : path + "." + name;
  }
}
