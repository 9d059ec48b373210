package io.acko.domain.document;

import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A map from names to values, sorted by name. */
public final class MapValue implements Value {

  /** The map without entries. */
  public static final MapValue EMPTY = new MapValue(new TreeMap<>());

  private final Table<String, Value> own;

  public MapValue(SortedMap<String, Value> entries) {
    this.own = Table.copyOf(entries);
  }

  public static MapValue of(Map<String, ? extends Value> entries) {
    return new MapValue(new TreeMap<>(entries));
  }

  /** A map with one entry. */
  public static MapValue of(String name, Value value) {
    return EMPTY.with(name, value);
  }

  /** A map with one string entry. */
  public static MapValue of(String name, String text) {
    return of(name, Value.of(text));
  }

  public Table<String, Value> entries() {
    return own;
  }

  /** A map of texts, such as labels. */
  public static MapValue ofTexts(Map<String, String> texts) {
    TreeMap<String, Value> entries = new TreeMap<>();
    texts.forEach((key, text) -> entries.put(key, new TextValue(text)));
    return new MapValue(entries);
  }

  /** Starts a map that leaves out what is absent. */
  public static MapBuilder build() {
    return new MapBuilder();
  }

  public Optional<Value> get(String name) {
    return Optional.ofNullable(own.get(name));
  }

  /** The value under a path of names, if every name on the way is there. */
  public Optional<Value> at(String... path) {
    @Nullable Value found = this;
    for (String name : path) {
      found = found instanceof MapValue map ? map.own.get(name) : null;
    }
    return Optional.ofNullable(found);
  }

  /** The text under a path of names, if there is a scalar. */
  public Optional<String> text(String... path) {
    return at(path).flatMap(Value::asText);
  }

  /** The text under a name, unless it is absent or empty. */
  public Optional<String> nonEmptyText(String name) {
    return text(name).filter(text -> !text.isEmpty());
  }

  /** The integer under a name, if there is one that fits 32 bits. */
  public Optional<Integer> integer(String name) {
    return get(name).flatMap(Value::asInteger);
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
  public Optional<MapValue> optionalMap(String name) {
    return get(name).map(Value::asMap);
  }

  /** The map under a name, or the empty map. */
  public MapValue map(String name) {
    return own.get(name) instanceof MapValue map ? map : EMPTY;
  }

  /** The list under a name, or the empty list. */
  public ListValue list(String name) {
    return own.get(name) instanceof ListValue list ? list : ListValue.EMPTY;
  }

  /** The scalars of this map as texts: labels, annotations, data. */
  public SortedMap<String, String> texts() {
    TreeMap<String, String> texts = new TreeMap<>();
    own.forEach((key, value) -> value.asText().ifPresent(text -> texts.put(key, text)));
    return texts;
  }

  public MapValue with(String name, Value value) {
    return new MapValue(own.with(name, value));
  }

  public MapValue without(String name) {
    return new MapValue(own.without(name));
  }

  /** This map with another laid over it: maps merge recursively, everything else is replaced. */
  public MapValue overlaidBy(MapValue over) {
    TreeMap<String, Value> merged = new TreeMap<>(own);
    over.own.forEach(
        (name, value) ->
            merged.merge(
                name,
                value,
                (below, above) ->
                    below instanceof MapValue lower && above instanceof MapValue upper
                        ? lower.overlaidBy(upper)
                        : above));
    return new MapValue(merged);
  }

  @Override
  public boolean equals(Object other) {
    return this == other || (other instanceof MapValue map && own.equals(map.own));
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
