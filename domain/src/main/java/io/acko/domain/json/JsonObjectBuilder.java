package io.acko.domain.json;

import java.util.Collection;
import java.util.Optional;
import java.util.TreeMap;

/** Builds a {@link JsonObject}, omitting absent values. */
public final class JsonObjectBuilder {
  private final TreeMap<String, JsonValue> entries = new TreeMap<>();

  JsonObjectBuilder() {}

  public JsonObjectBuilder put(String name, JsonValue value) {
    entries.put(name, value);
    return this;
  }

  public JsonObjectBuilder put(String name, String text) {
    return put(name, JsonValue.of(text));
  }

  public JsonObjectBuilder put(String name, long number) {
    return put(name, JsonValue.of(number));
  }

  public JsonObjectBuilder put(String name, boolean value) {
    return put(name, JsonValue.of(value));
  }

  public JsonObjectBuilder put(String name, Optional<? extends JsonValue> value) {
    value.ifPresent(present -> entries.put(name, present));
    return this;
  }

  /** Puts a string if it is present. */
  public JsonObjectBuilder putText(String name, Optional<String> text) {
    return put(name, text.map(JsonValue::of));
  }

  /** Puts an object or array unless it is empty, because the API server drops empty ones. */
  public JsonObjectBuilder putUnlessEmpty(String name, JsonValue value) {
    return value.isEmpty() ? this : put(name, value);
  }

  public JsonObjectBuilder putUnlessEmpty(String name, Collection<? extends JsonValue> items) {
    return putUnlessEmpty(name, JsonArray.of(items));
  }

  public JsonObject build() {
    return new JsonObject(entries);
  }
}
