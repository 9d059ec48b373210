package io.acko.domain;

import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonNull;
import io.acko.domain.json.JsonNumber;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;

/** Documents for tests, written in YAML's flow form: {@code {a: 1, b: [x, "y z"]}}. */
public final class Doc {
  private final String text;
  private int at;

  private Doc(String text) {
    this.text = text;
  }

  public static JsonObject of(String text) {
    Doc doc = new Doc(text.strip());
    JsonObject map = (JsonObject) doc.value();
    doc.blanks();
    if (doc.at != doc.text.length()) {
      throw new IllegalArgumentException("more text at " + doc.at + " of " + text);
    }
    return map;
  }

  private JsonValue value() {
    blanks();
    return switch (text.charAt(at)) {
      case '{' -> map();
      case '[' -> list();
      case '"' -> JsonValue.of(quoted());
      default -> scalar(bare(",]}"));
    };
  }

  private JsonObject map() {
    TreeMap<String, JsonValue> entries = new TreeMap<>();
    at++;
    while (!closes('}')) {
      String key = text.charAt(at) == '"' ? quoted() : bare(":");
      blanks();
      at++;
      entries.put(key, value());
    }
    return new JsonObject(entries);
  }

  private JsonArray list() {
    List<JsonValue> items = new ArrayList<>();
    at++;
    while (!closes(']')) {
      items.add(value());
    }
    return new JsonArray(items);
  }

  private boolean closes(char end) {
    blanks();
    if (text.charAt(at) == ',') {
      at++;
      blanks();
    }
    if (text.charAt(at) == end) {
      at++;
      return true;
    }
    return false;
  }

  private String quoted() {
    int end = text.indexOf('"', at + 1);
    String inside = text.substring(at + 1, end);
    at = end + 1;
    return inside.replace("\\n", "\n").replace("\\t", "\t");
  }

  private String bare(String ends) {
    int start = at;
    while (ends.indexOf(text.charAt(at)) < 0) {
      at++;
    }
    return text.substring(start, at).strip();
  }

  private static JsonValue scalar(String word) {
    return switch (word) {
      case "true", "false" -> JsonValue.of(Boolean.parseBoolean(word));
      case "null" -> JsonNull.NULL;
      default ->
          word.matches("-?[0-9][0-9.]*(e[0-9]+)?") && word.indexOf('.') == word.lastIndexOf('.')
              ? new JsonNumber(new BigDecimal(word))
              : JsonValue.of(word);
    };
  }

  private void blanks() {
    while (at < text.length() && Character.isWhitespace(text.charAt(at))) {
      at++;
    }
  }
}
