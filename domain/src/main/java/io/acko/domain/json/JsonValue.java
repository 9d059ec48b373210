package io.acko.domain.json;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** An immutable JSON value. */
public sealed interface JsonValue
    permits JsonObject, JsonArray, JsonString, JsonNumber, JsonBoolean, JsonNull {

  /** An integer with at most as many digits as an int. */
  Pattern WHOLE_NUMBER = Pattern.compile("-?\\d{1,10}");

  /** Returns a scalar as a string; empty for objects, arrays and null. */
  default Optional<String> asText() {
    return switch (this) {
      case JsonString(String text) -> Optional.of(text);
      case JsonNumber number -> Optional.of(number.plain());
      case JsonBoolean(boolean value) -> Optional.of(String.valueOf(value));
      case JsonObject _, JsonArray _, JsonNull _ -> Optional.empty();
    };
  }

  /** Returns the value if it is an integer that fits an int. A string of digits is accepted too. */
  default Optional<Integer> asInteger() {
    return switch (this) {
      case JsonNumber number -> number.asInt();
      case JsonString(String text) when WHOLE_NUMBER.matcher(text).matches() ->
          Optional.of(Long.valueOf(text))
              .filter(number -> number == number.intValue())
              .map(Long::intValue);
      case JsonString _, JsonBoolean _, JsonObject _, JsonArray _, JsonNull _ -> Optional.empty();
    };
  }

  /** Returns this as an object, or the empty object if it is not one. */
  default JsonObject asMap() {
    return this instanceof JsonObject map ? map : JsonObject.EMPTY;
  }

  /** Returns this as an array, or the empty array if it is not one. */
  default JsonArray asList() {
    return this instanceof JsonArray list ? list : JsonArray.EMPTY;
  }

  /** Returns whether this is null, an empty object or an empty array. */
  default boolean isEmpty() {
    return switch (this) {
      case JsonObject map -> map.entries().isEmpty();
      case JsonArray list -> list.items().isEmpty();
      case JsonNull _ -> true;
      case JsonString _, JsonNumber _, JsonBoolean _ -> false;
    };
  }

  /**
   * Converts nested maps, lists, strings, numbers and booleans.
   *
   * @throws IllegalArgumentException if a value has another type
   */
  static JsonValue from(@Nullable Object value) {
    return switch (value) {
      case null -> JsonNull.NULL;
      case String text -> of(text);
      case Boolean flag -> of(flag);
      case Number number -> new JsonNumber(new BigDecimal(number.toString()));
      case List<?> items -> JsonArray.of(items.stream().map(JsonValue::from).toList());
      case Map<?, ?> entries -> {
        JsonObjectBuilder object = JsonObject.build();
        entries.forEach((name, entry) -> object.put(String.valueOf(name), from(entry)));
        yield object.build();
      }
      default ->
          throw new IllegalArgumentException(
              value
                  + " is a "
                  + value.getClass().getName()
                  + "; use a map, list, string, number or boolean");
    };
  }

  static JsonValue of(String text) {
    return new JsonString(text);
  }

  static JsonValue of(long number) {
    return new JsonNumber(BigDecimal.valueOf(number));
  }

  static JsonValue of(boolean value) {
    return new JsonBoolean(value);
  }
}
