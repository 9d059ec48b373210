package io.acko.adapters.crd.yaml;

import io.acko.adapters.crd.mapping.JsonConverter;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonBoolean;
import io.acko.domain.json.JsonNull;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonString;
import io.acko.domain.json.JsonValue;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.json.JsonFactory;

/**
 * The JSON objects at the start of a file.
 *
 * <p>kubectl reads JSON objects that follow each other without {@code ---}, as jq prints them. When
 * the text stops being JSON, kubectl reads the rest as YAML. So a syntax error is left to the YAML
 * parser here too.
 *
 * @param rest the text after the objects, with an empty line for each line before it
 */
record JsonStream(List<Document> objects, String rest) {

  static JsonStream read(String text, InputLimits limits) {
    JsonFactory factory =
        JsonFactory.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .disable(JsonFactory.Feature.CANONICALIZE_PROPERTY_NAMES)
            .build();
    List<Document> objects = new ArrayList<>();
    int end = 0;
    int lines = 0;
    try (JsonParser in = factory.createParser(ObjectReadContext.empty(), text)) {
      while (in.nextToken() == JsonToken.START_OBJECT) {
        objects.add(value(in, line(in), limits));
        end = (int) in.currentTokenLocation().getCharOffset() + 1;
        lines = line(in) - 1;
      }
    } catch (JacksonException | NumberFormatException _) {
      // The rest is not JSON.
    }
    String rest = text.substring(end);
    return new JsonStream(objects, rest.isBlank() ? "" : "\n".repeat(lines) + rest);
  }

  private static Document value(JsonParser in, int line, InputLimits limits) {
    limits.countValue(line);
    InputLimits.requireDepth(in.streamReadContext().getNestingDepth(), line);
    Map<String, LineIndex> lines = new HashMap<>();
    JsonValue value =
        switch (in.currentToken()) {
          case START_OBJECT -> object(in, lines, limits);
          case START_ARRAY -> array(in, lines, limits);
          case VALUE_STRING -> new JsonString(in.getString());
          case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> JsonConverter.read(in.getNumberValue());
          case VALUE_TRUE, VALUE_FALSE -> new JsonBoolean(in.getBooleanValue());
          default -> JsonNull.NULL;
        };
    return new Document(value, new LineIndex(line, lines));
  }

  private static JsonObject object(
      JsonParser in, Map<String, LineIndex> lines, InputLimits limits) {
    TreeMap<String, JsonValue> fields = new TreeMap<>();
    for (String name = in.nextName(); name != null; name = in.nextName()) {
      int line = line(in);
      limits.countValue(line);
      in.nextToken();
      Document field = value(in, line, limits);
      fields.put(name, field.value());
      lines.put(name, field.lines());
    }
    return new JsonObject(fields);
  }

  private static JsonArray array(JsonParser in, Map<String, LineIndex> lines, InputLimits limits) {
    List<JsonValue> items = new ArrayList<>();
    while (in.nextToken() != JsonToken.END_ARRAY) {
      Document item = value(in, line(in), limits);
      lines.put(LineIndex.item(items.size()), item.lines());
      items.add(item.value());
    }
    return new JsonArray(items);
  }

  private static int line(JsonParser in) {
    return in.currentTokenLocation().getLineNr();
  }
}
