package io.acko.domain.json;

import java.math.BigDecimal;
import java.util.Optional;
import java.util.regex.Pattern;

/** One node of a document tree; the six forms are those of JSON. */
public sealed interface JsonValue
    permits JsonObject, JsonArray, JsonString, JsonNumber, JsonBoolean, JsonNull {

  /** As many digits as a number that fits can have. */
  Pattern WHOLE_NUMBER = Pattern.compile("-?\\d{1,10}");

  /** The text of a scalar as a person would write it; empty for maps, lists and null. */
  default Optional<String> asText() {
    return switch (this) {
      case JsonString(String text) -> Optional.of(text);
      case JsonNumber number -> Optional.of(number.plain());
      case JsonBoolean(boolean value) -> Optional.of(String.valueOf(value));
      case JsonObject _, JsonArray _, JsonNull _ -> Optional.empty();
    };
  }

  /** The whole number this is, if it is one that fits; a text of digits counts as a number. */
  default Optional<Integer> asInteger() {
    return switch (this) {
      case JsonNumber number -> number.small();
      case JsonString(String text) when WHOLE_NUMBER.matcher(text).matches() ->
          Optional.of(Long.valueOf(text))
              .filter(number -> number == number.intValue())
              .map(Long::intValue);
      case JsonString _, JsonBoolean _, JsonObject _, JsonArray _, JsonNull _ -> Optional.empty();
    };
  }

  /** This as a map, or the empty map for every other form. */
  default JsonObject asMap() {
    return this instanceof JsonObject map ? map : JsonObject.EMPTY;
  }

  /** This as a list, or the empty list for every other form. */
  default JsonArray asList() {
    return this instanceof JsonArray list ? list : JsonArray.EMPTY;
  }

  /** Whether this carries nothing: null, an empty map or an empty list. */
  default boolean isEmpty() {
    return switch (this) {
      case JsonObject map -> map.entries().isEmpty();
      case JsonArray list -> list.items().isEmpty();
      case JsonNull _ -> true;
      case JsonString _, JsonNumber _, JsonBoolean _ -> false;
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
