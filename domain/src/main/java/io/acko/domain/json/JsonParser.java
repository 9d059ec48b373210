package io.acko.domain.json;

import java.math.BigDecimal;
import java.nio.CharBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Parses the output of {@link JsonPrinter}, for documents that are stored in annotations. */
public final class JsonParser {
  private static final int MAX_DEPTH = 100;
  private static final String ESCAPES = "\"\\/nrtbf";
  private static final String ESCAPED = "\"\\/\n\r\t\b\f";

  private JsonParser() {}

  /** Returns the document; empty if the text is malformed or has whitespace between tokens. */
  public static Optional<JsonValue> parse(String text) {
    CharBuffer in = CharBuffer.wrap(text);
    try {
      return Optional.of(value(in, 0)).filter(_ -> in.isEmpty());
    } catch (IllegalArgumentException | IndexOutOfBoundsException | ArithmeticException _) {
      return Optional.empty();
    }
  }

  private static JsonValue value(CharBuffer in, int depth) {
    require(depth < MAX_DEPTH);
    if (skip(in, "{")) {
      JsonObjectBuilder object = JsonObject.build();
      for (boolean first = true; !skip(in, "}"); first = false) {
        require(first || skip(in, ","));
        String name = string(in);
        require(skip(in, ":"));
        object.put(name, value(in, depth + 1));
      }
      return object.build();
    }
    if (skip(in, "[")) {
      List<JsonValue> items = new ArrayList<>();
      while (!skip(in, "]")) {
        require(items.isEmpty() || skip(in, ","));
        items.add(value(in, depth + 1));
      }
      return JsonArray.of(items);
    }
    return in.charAt(0) == '"' ? JsonValue.of(string(in)) : literal(in);
  }

  private static JsonValue literal(CharBuffer in) {
    int length = 0;
    while (length < in.length() && ",]}".indexOf(in.charAt(length)) < 0) {
      length++;
    }
    String token = take(in, length);
    if (token.equals("true") || token.equals("false")) {
      return JsonValue.of(token.equals("true"));
    }
    return token.equals("null") ? JsonNull.NULL : new JsonNumber(new BigDecimal(token));
  }

  private static String string(CharBuffer in) {
    require(skip(in, "\""));
    StringBuilder out = new StringBuilder();
    while (!skip(in, "\"")) {
      if (skip(in, "\\u")) {
        out.append((char) Integer.parseInt(take(in, 4), 16));
      } else if (skip(in, "\\")) {
        out.append(ESCAPED.charAt(ESCAPES.indexOf(take(in, 1).charAt(0))));
      } else {
        out.append(take(in, 1).charAt(0));
      }
    }
    return out.toString();
  }

  private static boolean skip(CharBuffer in, String token) {
    boolean found =
        in.length() >= token.length() && token.contentEquals(in.subSequence(0, token.length()));
    in.position(in.position() + (found ? token.length() : 0));
    return found;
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
