package io.acko.domain.json;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Parses the output of {@link JsonPrinter}, for documents that are stored in annotations. */
public final class JsonParser {
  private static final int MAX_DEPTH = 100;
  private static final String ESCAPES = "\"\\/nrtbf";
  private static final String ESCAPED = "\"\\/\n\r\t\b\f";

  private final String text;
  private int at;

  private JsonParser(String text) {
    this.text = text;
  }

  /** Returns the document; empty if the text is malformed or has whitespace between tokens. */
  public static Optional<JsonValue> parse(String text) {
    JsonParser parser = new JsonParser(text);
    try {
      return Optional.of(parser.value(0)).filter(_ -> parser.at == text.length());
    } catch (IllegalArgumentException | IndexOutOfBoundsException | ArithmeticException _) {
      return Optional.empty();
    }
  }

  private JsonValue value(int depth) {
    require(depth < MAX_DEPTH);
    if (skip("{")) {
      JsonObjectBuilder object = JsonObject.build();
      for (boolean first = true; !skip("}"); first = false) {
        require(first || skip(","));
        String name = string();
        require(skip(":"));
        object.put(name, value(depth + 1));
      }
      return object.build();
    }
    if (skip("[")) {
      List<JsonValue> items = new ArrayList<>();
      while (!skip("]")) {
        require(items.isEmpty() || skip(","));
        items.add(value(depth + 1));
      }
      return JsonArray.of(items);
    }
    return text.charAt(at) == '"' ? JsonValue.of(string()) : literal();
  }

  private JsonValue literal() {
    int start = at;
    while (at < text.length() && ",]}".indexOf(text.charAt(at)) < 0) {
      at++;
    }
    String token = text.substring(start, at);
    if (token.equals("true") || token.equals("false")) {
      return JsonValue.of(token.equals("true"));
    }
    return token.equals("null") ? JsonNull.NULL : new JsonNumber(new BigDecimal(token));
  }

  private String string() {
    require(skip("\""));
    StringBuilder out = new StringBuilder();
    while (!skip("\"")) {
      if (skip("\\u")) {
        out.append((char) Integer.parseInt(text.substring(at, at + 4), 16));
        at += 4;
      } else if (skip("\\")) {
        out.append(ESCAPED.charAt(ESCAPES.indexOf(text.charAt(at++))));
      } else {
        out.append(text.charAt(at++));
      }
    }
    return out.toString();
  }

  private boolean skip(String token) {
    boolean found = text.startsWith(token, at);
    at += found ? token.length() : 0;
    return found;
  }

  private void require(boolean condition) {
    if (!condition) {
      throw new IllegalArgumentException("malformed JSON at offset " + at);
    }
  }
}
