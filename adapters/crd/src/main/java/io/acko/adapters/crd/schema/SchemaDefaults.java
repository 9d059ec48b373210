package io.acko.adapters.crd.schema;

import io.acko.adapters.crd.CustomResourceDefinitions;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import java.util.Optional;
import java.util.TreeMap;

/** Applies the CRD's defaults, as the API server does before it stores an object. */
public final class SchemaDefaults {
  private SchemaDefaults() {}

  /**
   * Returns the object with a default for every missing field whose parent exists. It adds no
   * status, because that is not part of what a user writes.
   */
  public static JsonObject apply(CustomResourceDefinitions definition, JsonObject object) {
    JsonObject defaulted = map(Schema.of(definition), object);
    return object.get("status").isPresent() ? defaulted : defaulted.without("status");
  }

  private static JsonValue apply(Schema schema, JsonValue value) {
    if (value instanceof JsonObject map) {
      return map(schema, map);
    }
    Optional<Schema> item = schema.items();
    return value instanceof JsonArray list && item.isPresent()
        ? JsonArray.of(list.items().stream().map(one -> apply(item.get(), one)).toList())
        : value;
  }

  private static JsonObject map(Schema schema, JsonObject map) {
    JsonObject result = map;
    for (String name : schema.properties().entries().keySet()) {
      Optional<Schema> inner = schema.property(name);
      Optional<JsonValue> value = map.get(name).or(() -> inner.flatMap(Schema::defaultValue));
      if (inner.isPresent() && value.isPresent()) {
        result = result.with(name, apply(inner.get(), value.get()));
      }
    }
    Optional<Schema> free = schema.values();
    if (free.isPresent()) {
      TreeMap<String, JsonValue> fields = new TreeMap<>(result.entries());
      map.entries().forEach((name, value) -> fields.put(name, apply(free.get(), value)));
      return new JsonObject(fields);
    }
    return result;
  }
}
