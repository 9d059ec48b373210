package io.acko.domain.json;

import java.util.Iterator;

/**
 * Prints a document as compact JSON with sorted keys.
 *
 * <p>It escapes {@code <}, {@code >} and {@code &} as Go's encoder does. The Go operator computes
 * the configuration hash from that text, and an equal hash allows a takeover without a restart.
 */
public final class JsonPrinter {
  private JsonPrinter() {}

  public static String print(JsonValue value) {
    StringBuilder out = new StringBuilder();
    append(out, value);
    return out.toString();
  }

  /** Returns a scalar without quotes, and anything else as JSON. */
  public static String display(JsonValue value) {
    return value.asText().orElseGet(() -> print(value));
  }

  private static void append(StringBuilder out, JsonValue value) {
    switch (value) {
      case JsonObject map -> appendMap(out, map);
      case JsonArray list -> appendList(out, list);
      case JsonString(String text) -> quote(out, text);
      case JsonNumber number -> out.append(number.plain());
      case JsonBoolean(boolean flag) -> out.append(flag);
      case JsonNull _ -> out.append("null");
    }
  }

  private static void appendMap(StringBuilder out, JsonObject map) {
    out.append('{');
    ImmutableSortedMap<String, JsonValue> entries = map.entries();
    for (int at = 0; at < entries.size(); at++) {
      quote(at == 0 ? out : out.append(','), entries.key(at));
      append(out.append(':'), entries.value(at));
    }
    out.append('}');
  }

  private static void appendList(StringBuilder out, JsonArray list) {
    out.append('[');
    Iterator<JsonValue> items = list.items().iterator();
    while (items.hasNext()) {
      append(out, items.next());
      out.append(items.hasNext() ? "," : "");
    }
    out.append(']');
  }

  /**
   * Appends a string in quotes. Text that needs no escaping is copied in one piece for speed,
   * because every hash of a document uses this method.
   */
  private static void quote(StringBuilder out, String text) {
    out.append('"');
    int copied = 0;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (needsEscape(c)) {
        out.append(text.substring(copied, i)).append(escape(c));
        copied = i + 1;
      }
    }
    out.append(text.substring(copied)).append('"');
  }

  private static boolean needsEscape(char c) {
    return c > '>'
        ? c == '\\' || c == '\u2028' || c == '\u2029'
        : c < 0x20 || c == '"' || c == '&' || c == '<' || c == '>';
  }

  private static String escape(char c) {
    return switch (c) {
      case '"' -> "\\\"";
      case '\\' -> "\\\\";
      case '\n' -> "\\n";
      case '\r' -> "\\r";
      case '\t' -> "\\t";
      case '\b' -> "\\b";
      case '\f' -> "\\f";
      // These are frequent in scripts, and String.format is slow.
      case '<' -> "\\u003c";
      case '>' -> "\\u003e";
      case '&' -> "\\u0026";
      default -> String.format("\\u%04x", (int) c);
    };
  }

  /** Shortens a text for a message to at most {@code max} code points, including an ellipsis. */
  public static String abbreviate(String text, int max) {
    return text.codePointCount(0, text.length()) <= max
        ? text
        : text.substring(0, text.offsetByCodePoints(0, max - 1)) + "…";
  }
}
