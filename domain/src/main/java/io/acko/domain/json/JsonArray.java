package io.acko.domain.json;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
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
    List<JsonObject> maps = new ArrayList<>(items.size());
    for (JsonValue item : items) {
      if (item instanceof JsonObject map) {
        maps.add(map);
      }
    }
    return Collections.unmodifiableList(maps);
  }
}
