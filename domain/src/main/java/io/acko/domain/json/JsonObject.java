package io.acko.domain.json;

import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A map from names to values, sorted by name. */
public final class JsonObject implements JsonValue {

  /** The map without entries. */
  public static final JsonObject EMPTY = new JsonObject(new TreeMap<>());

  private final ImmutableSortedMap<String, JsonValue> own;

  public JsonObject(SortedMap<String, JsonValue> entries) {
    this.own = ImmutableSortedMap.copyOf(entries);
  }

  public static JsonObject of(Map<String, ? extends JsonValue> entries) {
    return new JsonObject(new TreeMap<>(entries));
  }

  /** A map with one entry. */
  public static JsonObject of(String name, JsonValue value) {
    return EMPTY.with(name, value);
  }

  /** A map with one string entry. */
  public static JsonObject of(String name, String text) {
    return of(name, JsonValue.of(text));
  }

  public ImmutableSortedMap<String, JsonValue> entries() {
    return own;
  }

  /** A map of texts, such as labels. */
  public static JsonObject ofTexts(Map<String, String> texts) {
    TreeMap<String, JsonValue> entries = new TreeMap<>();
    texts.forEach((key, text) -> entries.put(key, new JsonString(text)));
    return new JsonObject(entries);
  }

  /** Starts a map that leaves out what is absent. */
  public static JsonObjectBuilder build() {
    return new JsonObjectBuilder();
  }

  public Optional<JsonValue> get(String name) {
    return Optional.ofNullable(own.get(name));
  }

  /** The value under a path of names, if every name on the way is there. */
  public Optional<JsonValue> at(String... path) {
    @Nullable JsonValue found = this;
    for (String name : path) {
      found = found instanceof JsonObject map ? map.own.get(name) : null;
    }
    return Optional.ofNullable(found);
  }

  /** The text under a path of names, if there is a scalar. */
  public Optional<String> text(String... path) {
    return at(path).flatMap(JsonValue::asText);
  }

  /** The text under a name, unless it is absent or empty. */
  public Optional<String> nonEmptyText(String name) {
    return text(name).filter(text -> !text.isEmpty());
  }

  /** The integer under a name, if there is one that fits 32 bits. */
  public Optional<Integer> integer(String name) {
    return get(name).flatMap(JsonValue::asInteger);
  }

  /** Whether the value under a name is {@code true}; false if it is absent. */
  public boolean isTrue(String name) {
    return text(name).filter("true"::equals).isPresent();
  }

  /** The choice whose text is under a name, if there is one. */
  public <T> Optional<T> choice(String name, T[] choices, Function<T, String> textOf) {
    return text(name)
        .flatMap(
            text -> Stream.of(choices).filter(one -> textOf.apply(one).equals(text)).findAny());
  }

  /** The map under a name, for a section whose presence matters even when it is empty. */
  public Optional<JsonObject> optionalMap(String name) {
    return get(name).map(JsonValue::asMap);
  }

  /** The map under a name, or the empty map. */
  public JsonObject map(String name) {
    return own.get(name) instanceof JsonObject map ? map : EMPTY;
  }

  /** The list under a name, or the empty list. */
  public JsonArray list(String name) {
    return own.get(name) instanceof JsonArray list ? list : JsonArray.EMPTY;
  }

  /** The scalars of this map as texts: labels, annotations, data. */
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

  /** This map with another laid over it: maps merge recursively, everything else is replaced. */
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
    return "MapValue[entries=" + own + "]";
  }
}
