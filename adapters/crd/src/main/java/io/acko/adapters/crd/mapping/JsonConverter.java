package io.acko.adapters.crd.mapping;

import io.acko.domain.document.BooleanValue;
import io.acko.domain.document.ListValue;
import io.acko.domain.document.MapValue;
import io.acko.domain.document.NullValue;
import io.acko.domain.document.NumberValue;
import io.acko.domain.document.TextValue;
import io.acko.domain.document.Value;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Converts between the domain's JSON values and Jackson trees, Java collections and model classes.
 * Numbers stay exact, and integers stay integers.
 */
public final class JsonConverter {
  private static final JsonMapper JSON = new JsonMapper();
  private static final KubernetesSerialization MODELS = new KubernetesSerialization();

  /** Longer numbers are kept as strings: 1e999999999 would expand to a gigabyte of digits. */
  private static final int MAX_DIGITS = 400;

  private static final int MAX_LONG_DIGITS = 18;

  private JsonConverter() {}

  /** Parses a JSON object. Returns the empty object for anything else, such as an HTML page. */
  public static MapValue parseObject(@Nullable String json) {
    try {
      return json == null ? MapValue.EMPTY : read(JSON.readTree(json)).asMap();
    } catch (JacksonException _) {
      return MapValue.EMPTY;
    }
  }

  /** Converts a Jackson tree, or maps, lists and scalars. Any other object becomes a string. */
  public static Value read(@Nullable Object tree) {
    return switch (tree) {
      case null -> NullValue.NULL;
      case JsonNode node -> readNode(node);
      case Map<?, ?> map -> readObject(map.entrySet());
      case Iterable<?> items -> readArray(items);
      case Boolean flag -> new BooleanValue(flag);
      case Number number -> readNumber(number);
      default -> new TextValue(tree.toString());
    };
  }

  /** Converts a fabric8 model or a CRD record to its JSON form; null becomes the empty object. */
  public static MapValue fromModel(@Nullable Object model) {
    return model == null
        ? MapValue.EMPTY
        : read(MODELS.convertValue(model, JsonNode.class)).asMap();
  }

  /** Converts a JSON object to a fabric8 model or a CRD record; throws if it does not fit. */
  public static <T> T toModel(MapValue object, Class<T> type) {
    return MODELS.convertValue(toTree(object), type);
  }

  /** Converts a value to a Jackson tree with sorted keys. */
  public static JsonNode toTree(Value value) {
    return JSON.valueToTree(toJava(value));
  }

  /** Converts a value to mutable maps, lists and scalars. */
  public static @Nullable Object toJava(Value value) {
    return switch (value) {
      case MapValue map -> toJava(map);
      case ListValue list -> {
        List<@Nullable Object> items = new ArrayList<>();
        list.items().forEach(item -> items.add(toJava(item)));
        yield items;
      }
      case TextValue(String text) -> text;
      case NumberValue(BigDecimal number) -> narrow(number);
      case BooleanValue(boolean flag) -> flag;
      case NullValue _ -> null;
    };
  }

  /** Converts an object to a mutable map with sorted keys. */
  public static Map<String, @Nullable Object> toJava(MapValue object) {
    Map<String, @Nullable Object> entries = new LinkedHashMap<>();
    object.entries().forEach((name, value) -> entries.put(name, toJava(value)));
    return entries;
  }

  private static Value readNode(JsonNode node) {
    return switch (node.getNodeType()) {
      case OBJECT, POJO -> readObject(node.properties());
      case ARRAY -> readArray(node);
      case STRING, BINARY -> new TextValue(node.asString());
      case NUMBER -> readNumber(node.numberValue());
      case BOOLEAN -> new BooleanValue(node.booleanValue());
      case NULL, MISSING -> NullValue.NULL;
    };
  }

  private static MapValue readObject(Iterable<? extends Map.Entry<?, ?>> fields) {
    TreeMap<String, Value> entries = new TreeMap<>();
    fields.forEach(field -> entries.put(String.valueOf(field.getKey()), read(field.getValue())));
    return new MapValue(entries);
  }

  private static ListValue readArray(Iterable<?> elements) {
    List<Value> items = new ArrayList<>();
    elements.forEach(element -> items.add(read(element)));
    return new ListValue(items);
  }

  private static Value readNumber(Number number) {
    try {
      BigDecimal exact = new BigDecimal(number.toString());
      return Math.abs((long) exact.scale()) + exact.precision() > MAX_DIGITS
          ? new TextValue(number.toString())
          : new NumberValue(exact);
    } catch (NumberFormatException _) { // NaN or an infinity
      return new TextValue(number.toString());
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
