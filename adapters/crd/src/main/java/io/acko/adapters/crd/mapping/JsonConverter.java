package io.acko.adapters.crd.mapping;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonBoolean;
import io.acko.domain.json.JsonNull;
import io.acko.domain.json.JsonNumber;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonString;
import io.acko.domain.json.JsonValue;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Converts between the domain's JSON values and Jackson trees, Java collections and model classes.
 * Numbers stay exact, and integers stay integers.
 */
public final class JsonConverter {
  /** Loaded on first use, because a command that only reads files needs neither mapper. */
  private static final class Mappers {
    private static final JsonMapper JSON = new JsonMapper();
    private static final ModelSerialization MODELS = new ModelSerialization();
  }

  /** Longer numbers are kept as strings: 1e999999999 would expand to a gigabyte of digits. */
  private static final int MAX_DIGITS = 40;

  private static final int MAX_LONG_DIGITS = 18;

  private JsonConverter() {}

  /** Parses a JSON object. Returns the empty object for anything else, such as an HTML page. */
  public static JsonObject parseObject(@Nullable String json) {
    return Optional.ofNullable(json)
        .flatMap(text -> BoundedJson.ofApiServer(text.getBytes(UTF_8)))
        .orElse(JsonObject.EMPTY);
  }

  /** Converts a Jackson tree, or maps, lists and scalars. Any other object becomes a string. */
  public static JsonValue read(@Nullable Object tree) {
    return switch (tree) {
      case null -> JsonNull.NULL;
      case JsonNode node -> readNode(node);
      case Map<?, ?> map -> readObject(map.entrySet());
      case Iterable<?> items -> readArray(items);
      case Boolean flag -> new JsonBoolean(flag);
      case Number number -> readNumber(number);
      default -> new JsonString(tree.toString());
    };
  }

  /** Converts a fabric8 model or a CRD record to its JSON form; null becomes the empty object. */
  public static JsonObject fromModel(@Nullable Object model) {
    return model == null
        ? JsonObject.EMPTY
        : read(Mappers.MODELS.convertValue(model, JsonNode.class)).asMap();
  }

  /** Converts a JSON object to a fabric8 model or a CRD record; throws if it does not fit. */
  public static <T> T toModel(JsonObject object, Class<T> type) {
    return Mappers.MODELS.convertValue(toTree(object), type);
  }

  /** Converts a value to a Jackson tree with sorted keys. */
  public static JsonNode toTree(JsonValue value) {
    return Mappers.JSON.valueToTree(toJava(value));
  }

  /** Converts a value to mutable maps, lists and scalars. */
  public static @Nullable Object toJava(JsonValue value) {
    return switch (value) {
      case JsonObject map -> toJava(map);
      case JsonArray list -> {
        List<@Nullable Object> items = new ArrayList<>();
        list.items().forEach(item -> items.add(toJava(item)));
        yield items;
      }
      case JsonString(String text) -> text;
      case JsonNumber(BigDecimal number) -> narrow(number);
      case JsonBoolean(boolean flag) -> flag;
      case JsonNull _ -> null;
    };
  }

  /** Converts an object to a mutable map with sorted keys. */
  public static Map<String, @Nullable Object> toJava(JsonObject object) {
    Map<String, @Nullable Object> entries = new LinkedHashMap<>();
    object.entries().forEach((name, value) -> entries.put(name, toJava(value)));
    return entries;
  }

  private static JsonValue readNode(JsonNode node) {
    return switch (node.getNodeType()) {
      case OBJECT, POJO -> readObject(node.properties());
      case ARRAY -> readArray(node);
      case STRING, BINARY -> new JsonString(node.asString());
      case NUMBER -> readNumber(node.numberValue());
      case BOOLEAN -> new JsonBoolean(node.booleanValue());
      case NULL, MISSING -> JsonNull.NULL;
    };
  }

  private static JsonObject readObject(Iterable<? extends Map.Entry<?, ?>> fields) {
    TreeMap<String, JsonValue> entries = new TreeMap<>();
    fields.forEach(field -> entries.put(String.valueOf(field.getKey()), read(field.getValue())));
    return new JsonObject(entries);
  }

  private static JsonArray readArray(Iterable<?> elements) {
    List<JsonValue> items = new ArrayList<>();
    elements.forEach(element -> items.add(read(element)));
    return new JsonArray(items);
  }

  private static JsonValue readNumber(Number number) {
    try {
      BigDecimal exact = new BigDecimal(number.toString());
      return Math.abs((long) exact.scale()) + exact.precision() > MAX_DIGITS
          ? new JsonString(number.toString())
          : new JsonNumber(exact);
    } catch (NumberFormatException _) { // NaN or an infinity
      return new JsonString(number.toString());
    }
  }

  /** Returns the number as an Integer, Long, BigInteger or BigDecimal, by its size. */
  private static Number narrow(BigDecimal exact) {
    if (exact.scale() > 0) {
      return exact;
    }
    if (exact.precision() - exact.scale() > MAX_LONG_DIGITS) {
      return exact.toBigIntegerExact();
    }
    long integer = exact.longValueExact();
    if (integer == (int) integer) {
      return (int) integer;
    }
    return integer;
  }
}
