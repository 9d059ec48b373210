package io.acko.domain.json;

import java.math.BigDecimal;
import java.nio.CharBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Parses JSON, for documents that are stored in annotations and backups. */
public final class JsonParser {
  private static final int MAX_DEPTH = 100;
  private static final String WHITESPACE = " \t\r\n";
  private static final String DELIMITERS = ",]}" + WHITESPACE;

  /**
   * The characters that may follow a backslash. Each stands for the character at the same index in
   * {@link #ESCAPED}.
   */
  private static final String ESCAPES = "\"\\/nrtbf";

  private static final String ESCAPED = "\"\\/\n\r\t\b\f";

  private JsonParser() {}

  /** Returns the document; empty if the text is malformed. */
  public static Optional<JsonValue> parse(String text) {
    CharBuffer in = CharBuffer.wrap(text);
    try {
      JsonValue document = value(in, 0);
      skipWhitespace(in);
      return in.isEmpty() ? Optional.of(document) : Optional.empty();
    } catch (IllegalArgumentException | IndexOutOfBoundsException | ArithmeticException _) {
      return Optional.empty();
    }
  }

  private static JsonValue value(CharBuffer in, int depth) {
    require(depth < MAX_DEPTH);
    if (skipToken(in, '{')) {
      JsonObjectBuilder object = JsonObject.build();
      for (boolean first = true; !skipToken(in, '}'); first = false) {
        require(first || skipToken(in, ','));
        String name = string(in);
        require(skipToken(in, ':'));
        object.put(name, value(in, depth + 1));
      }
      return object.build();
    }
    if (skipToken(in, '[')) {
      List<JsonValue> items = new ArrayList<>();
      while (!skipToken(in, ']')) {
        require(items.isEmpty() || skipToken(in, ','));
        items.add(value(in, depth + 1));
      }
      return JsonArray.of(items);
    }
    return in.charAt(0) == '"' ? JsonValue.of(string(in)) : literal(in);
  }

  private static JsonValue literal(CharBuffer in) {
    int length = 0;
    while (length < in.length() && DELIMITERS.indexOf(in.charAt(length)) < 0) {
      length++;
    }
    String token = take(in, length);
    if (token.equals("true") || token.equals("false")) {
      return JsonValue.of(token.equals("true"));
    }
    return token.equals("null") ? JsonNull.NULL : new JsonNumber(new BigDecimal(token));
  }

  private static String string(CharBuffer in) {
    require(skipToken(in, '"'));
    StringBuilder out = new StringBuilder();
    for (char next = take(in); next != '"'; next = take(in)) {
      if (next != '\\') {
        out.append(next);
      } else if (skip(in, 'u')) {
        out.append((char) Integer.parseInt(take(in, 4), 16));
      } else {
        out.append(ESCAPED.charAt(ESCAPES.indexOf(take(in))));
      }
    }
    return out.toString();
  }

  private static boolean skipToken(CharBuffer in, char token) {
    skipWhitespace(in);
    return skip(in, token);
  }

  private static void skipWhitespace(CharBuffer in) {
    while (!in.isEmpty() && WHITESPACE.indexOf(in.charAt(0)) >= 0) {
      in.position(in.position() + 1);
    }
  }

  private static boolean skip(CharBuffer in, char token) {
    boolean found = !in.isEmpty() && in.charAt(0) == token;
    in.position(in.position() + (found ? 1 : 0));
    return found;
  }

  private static char take(CharBuffer in) {
    require(!in.isEmpty());
    return in.get();
  }

  private static String take(CharBuffer in, int length) {
    String taken = in.subSequence(0, length).toString();
    in.position(in.position() + length);
    return taken;
  }

  private static void require(boolean condition) {
    if (!condition) {
      throw new IllegalArgumentException("malformed JSON");
    }
  }
}
