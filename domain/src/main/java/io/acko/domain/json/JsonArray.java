package io.acko.domain.json;

import java.util.Collection;
import java.util.List;

/** An immutable JSON array. */
public record JsonArray(List<JsonValue> items) implements JsonValue {

  /** The empty array. */
  public static final JsonArray EMPTY = new JsonArray(List.of());

  public JsonArray {
    items = List.copyOf(items);
  }

  public static JsonArray of(JsonValue... items) {
    return new JsonArray(List.of(items));
  }

  public static JsonArray of(Collection<? extends JsonValue> items) {
    return new JsonArray(List.copyOf(items));
  }

  public static JsonArray ofTexts(Collection<String> texts) {
    return new JsonArray(texts.stream().<JsonValue>map(JsonString::new).toList());
  }

  /** Returns the scalar items as strings. */
  public List<String> texts() {
    return items.isEmpty()
        ? List.of()
        : items.stream().flatMap(item -> item.asText().stream()).toList();
  }

  /** Returns the items that are objects. */
  public List<JsonObject> maps() {
    return items.isEmpty()
        ? List.of()
        : items.stream().filter(JsonObject.class::isInstance).map(JsonObject.class::cast).toList();
  }
}
