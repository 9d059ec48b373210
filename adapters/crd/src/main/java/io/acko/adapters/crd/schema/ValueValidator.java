package io.acko.adapters.crd.schema;

import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonBoolean;
import io.acko.domain.json.JsonNull;
import io.acko.domain.json.JsonNumber;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonPrinter;
import io.acko.domain.json.JsonString;
import io.acko.domain.json.JsonValue;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Validates the type, range and format of a single value, but not its children. */
final class ValueValidator {
  private static final int MAX_VALUE_LENGTH = 60;

  private ValueValidator() {}

  /** Returns the error message, or empty if the value is valid. */
  static Optional<String> violation(Schema schema, JsonValue value) {
    if (!isOfType(schema.type(), value)) {
      return Optional.of("is " + shown(value) + ", which is " + form(value));
    }
    return switch (value) {
      case JsonNumber number -> number(schema, number);
      case JsonString(String text) -> text(schema, text);
      case JsonBoolean _, JsonObject _, JsonArray _, JsonNull _ -> Optional.empty();
    };
  }

  /** Returns the suggested fix. */
  static String suggestedFix(Schema schema, JsonValue value) {
    if (value instanceof JsonString
        && schema.type().equals("integer")
        && value.asInteger().isPresent()) {
      return "remove the quotes";
    }
    List<String> choices = schema.allowedValues();
    if (!choices.isEmpty()) {
      return "use one of " + String.join(", ", choices);
    }
    Optional<String> limits = ConstraintDescription.of(schema);
    return "use " + expectedType(schema.type()) + limits.map(text -> ", " + text).orElse("");
  }

  private static boolean isOfType(String type, JsonValue value) {
    return switch (type) {
      case "object" -> value instanceof JsonObject;
      case "array" -> value instanceof JsonArray;
      case "string" -> value instanceof JsonString;
      case "boolean" -> value instanceof JsonBoolean;
      case "integer" -> isInteger(value);
      case "number" -> value instanceof JsonNumber;
      case "int-or-string" -> isInteger(value) || value instanceof JsonString;
      default -> true;
    };
  }

  private static boolean isInteger(JsonValue value) {
    return value instanceof JsonNumber(var number) && number.stripTrailingZeros().scale() <= 0;
  }

  private static Optional<String> number(Schema schema, JsonNumber number) {
    String message = "is " + number.plain();
    double value = number.number().doubleValue();
    return schema.number("minimum").filter(least -> value < least).isPresent()
            || schema.number("maximum").filter(most -> value > most).isPresent()
        ? Optional.of(message)
        : Optional.empty();
  }

  private static Optional<String> text(Schema schema, String text) {
    String message = "is " + shown(new JsonString(text));
    int length = text.codePointCount(0, text.length());
    boolean invalid =
        schema.number("minLength").filter(least -> length < least).isPresent()
            || schema.number("maxLength").filter(most -> length > most).isPresent()
            || schema.text("pattern").filter(form -> !matches(form, text)).isPresent()
            || (!schema.allowedValues().isEmpty() && !schema.allowedValues().contains(text));
    return invalid ? Optional.of(message) : Optional.empty();
  }

  /** Like the API server, matches anywhere in the string unless the pattern is anchored. */
  private static boolean matches(String pattern, String text) {
    return Pattern.compile(pattern).matcher(text).find();
  }

  private static String shown(JsonValue value) {
    return value
        .asText()
        .map(text -> value instanceof JsonString ? "'" + text + "'" : text)
        .map(text -> JsonPrinter.abbreviate(text, MAX_VALUE_LENGTH))
        .orElse("set");
  }

  private static String form(JsonValue value) {
    return switch (value) {
      case JsonObject _ -> "a map";
      case JsonArray _ -> "a list";
      case JsonString _ -> "a string";
      case JsonNumber _ -> "a number";
      case JsonBoolean _ -> "a boolean";
      case JsonNull _ -> "null";
    };
  }

  private static String expectedType(String type) {
    return switch (type) {
      case "object" -> "a map";
      case "array" -> "a list";
      case "string" -> "a string (quoted if it looks like a number)";
      case "boolean" -> "true or false";
      case "integer" -> "an integer";
      case "number" -> "a number";
      case "int-or-string" -> "an integer or a quoted percentage";
      default -> "a different value";
    };
  }
}
