package io.acko.domain.json;

import java.util.Collection;
import java.util.List;

/** A list of values. */
public record JsonArray(List<JsonValue> items) implements JsonValue {

  /** The list without items. */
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

  /** The scalars of this list as texts. */
  public List<String> texts() {
    return items.isEmpty()
        ? List.of()
        : items.stream().flatMap(item -> item.asText().stream()).toList();
  }

  /** The maps of this list. */
  public List<JsonObject> maps() {
    return items.isEmpty()
        ? List.of()
        : items.stream().filter(JsonObject.class::isInstance).map(JsonObject.class::cast).toList();
  }
}
