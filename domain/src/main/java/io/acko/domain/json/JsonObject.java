package io.acko.domain.json;

import io.acko.domain.api.Provisional;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An immutable JSON object, sorted by key. */
@Provisional(only = {"text", "integer", "has", "isTrue", "map", "objects"})
public final class JsonObject implements JsonValue {

  /** The empty object. */
  public static final JsonObject EMPTY = new JsonObject(new TreeMap<>());

  private final ImmutableSortedMap<String, JsonValue> own;

  public JsonObject(SortedMap<String, JsonValue> entries) {
    this.own = ImmutableSortedMap.copyOf(entries);
  }

  public static JsonObject of(Map<String, ? extends JsonValue> entries) {
    return new JsonObject(new TreeMap<>(entries));
  }

  /** Creates an object with one entry. */
  public static JsonObject of(String name, JsonValue value) {
    return EMPTY.with(name, value);
  }

  /** Creates an object with one string entry. */
  public static JsonObject of(String name, String text) {
    return of(name, JsonValue.of(text));
  }

  public ImmutableSortedMap<String, JsonValue> entries() {
    return own;
  }

  /** Creates an object from a string map, such as labels. */
  public static JsonObject ofTexts(Map<String, String> texts) {
    return new JsonObject(ImmutableSortedMap.mapValues(texts, JsonString::new));
  }

  /** Returns a new builder. */
  public static JsonObjectBuilder build() {
    return new JsonObjectBuilder();
  }

  public Optional<JsonValue> get(String name) {
    return Optional.ofNullable(own.get(name));
  }

  /** Returns the value at a path of keys. */
  public Optional<JsonValue> at(String... path) {
    @Nullable JsonValue found = this;
    for (String name : path) {
      found = found instanceof JsonObject map ? map.own.get(name) : null;
    }
    return Optional.ofNullable(found);
  }

  /** Returns the scalar at a path of keys as a string. */
  public Optional<String> text(String... path) {
    return at(path).flatMap(JsonValue::asText);
  }

  /** Returns a scalar as a string, unless it is absent or empty. */
  public Optional<String> nonEmptyText(String name) {
    return text(name).filter(text -> !text.isEmpty());
  }

  /** Returns a value if it is an integer that fits an int. */
  public Optional<Integer> integer(String name) {
    return get(name).flatMap(JsonValue::asInteger);
  }

  /** Returns whether a value is a scalar with this text. */
  public boolean has(String name, String text) {
    return text.equals(text(name).orElse(null));
  }

  public boolean has(String name) {
    return own.containsKey(name);
  }

  /** Returns whether a value is {@code true}; false if it is absent. */
  public boolean isTrue(String name) {
    return has(name, "true");
  }

  /** Returns the choice whose text equals the value. */
  public <T extends ApiEnum> Optional<T> choice(String name, T[] choices) {
    return text(name).flatMap(text -> ApiEnum.parse(choices, text));
  }

  /** Returns a nested object, for a section whose presence matters even when it is empty. */
  public Optional<JsonObject> optionalMap(String name) {
    return get(name).map(JsonValue::asMap);
  }

  /** Returns a nested object, or the empty object. */
  public JsonObject map(String name) {
    return own.get(name) instanceof JsonObject map ? map : EMPTY;
  }

  /** Returns a nested array, or the empty array. */
  public JsonArray list(String name) {
    return own.get(name) instanceof JsonArray list ? list : JsonArray.EMPTY;
  }

  /** Returns the objects in the array at a path of keys; an empty stream if there is no array. */
  public Stream<JsonObject> objects(String... path) {
    return at(path).orElse(JsonArray.EMPTY).asList().maps().stream();
  }

  /** Returns the scalar entries as a string map. */
  public SortedMap<String, String> texts() {
    TreeMap<String, String> texts = new TreeMap<>();
    own.forEach((key, value) -> value.asText().ifPresent(text -> texts.put(key, text)));
    return texts;
  }

  public JsonObject with(String name, JsonValue value) {
    return new JsonObject(own.with(name, value));
  }

  public JsonObject without(String name) {
    return new JsonObject(own.without(name));
  }

  /**
   * Overlays this object with another. Objects are merged recursively; all other values are
   * replaced.
   */
  public JsonObject overlaidBy(JsonObject over) {
    TreeMap<String, JsonValue> merged = new TreeMap<>(own);
    over.own.forEach(
        (name, value) ->
            merged.merge(
                name,
                value,
                (below, above) ->
                    below instanceof JsonObject lower && above instanceof JsonObject upper
                        ? lower.overlaidBy(upper)
                        : above));
    return new JsonObject(merged);
  }

  @Override
  public boolean equals(Object other) {
    return this == other || (other instanceof JsonObject map && own.equals(map.own));
  }

  @Override
  public int hashCode() {
    return own.hashCode();
  }

  @Override
  public String toString() {
    return "JsonObject[entries=" + own + "]";
  }
}
