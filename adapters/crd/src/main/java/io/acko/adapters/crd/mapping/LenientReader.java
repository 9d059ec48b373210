package io.acko.adapters.crd.mapping;

import io.acko.domain.json.JsonNull;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.json.Timestamps;
import java.lang.reflect.Constructor;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/**
 * Reads JSON into a status record and never fails on its content, because an unreadable status must
 * not keep the operator from writing a new one.
 *
 * <p>A missing or malformed field becomes the empty value of its type: an empty Optional, string or
 * collection, zero, false or the epoch. Fields of type {@code int} or {@code Integer} are counts,
 * so a negative value becomes zero. Unknown fields are ignored.
 *
 * <p>A malformed element of a collection is dropped. The exception is a map whose values are Java
 * records: the key stays, with a record of empty values. There the key is information in itself.
 * For example, a key in {@code lostNodes} shows that this Aerospike node was lost.
 */
final class LenientReader {
  private static final Pattern INTEGER = Pattern.compile("-?[0-9]{1,18}");
  private static final Map<Type, Object> DEFAULTS =
      Map.of(
          String.class,
          "",
          int.class,
          0,
          long.class,
          0L,
          boolean.class,
          false,
          Instant.class,
          Instant.EPOCH);

  /**
   * Caches the components of each record class, because looking them up costs more than reading a
   * record.
   */
  private static final Map<Class<?>, RecordComponent[]> COMPONENTS = new ConcurrentHashMap<>();

  private LenientReader() {}

  static <T> T read(Class<T> record, JsonObject json) {
    RecordComponent[] components = COMPONENTS.computeIfAbsent(record, Class::getRecordComponents);
    Class<?>[] types =
        Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
    Object[] values =
        Arrays.stream(components)
            .map(
                field ->
                    field(field.getGenericType(), json.get(field.getName()).orElse(JsonNull.NULL)))
            .toArray();
    try {
      Constructor<T> constructor = record.getDeclaredConstructor(types);
      constructor.setAccessible(true); // Most status records are package-private.
      return constructor.newInstance(values);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot construct " + record.getName(), e);
    }
  }

  private static Object field(Type type, JsonValue json) {
    return type instanceof Class<?> record && record.isRecord()
        ? read(record, json.asMap())
        : parse(type, json)
            .orElseGet(() -> Objects.requireNonNull(DEFAULTS.get(type), type::getTypeName));
  }

  private static Object container(ParameterizedType type, JsonValue json) {
    Type element = List.of(type.getActualTypeArguments()).getLast();
    if (type.getRawType().equals(Optional.class)) {
      return parse(element, json);
    }
    if (type.getRawType().equals(List.class)) {
      return json.asList().items().stream().flatMap(item -> parse(element, item).stream()).toList();
    }
    boolean ofRecords = element instanceof Class<?> record && record.isRecord();
    Map<String, Object> entries = new TreeMap<>();
    json.asMap()
        .entries()
        .forEach(
            (key, value) ->
                parse(element, ofRecords ? value.asMap() : value)
                    .ifPresent(parsed -> entries.put(key, parsed)));
    return entries;
  }

  private static Optional<Object> parse(Type type, JsonValue json) {
    if (type instanceof ParameterizedType generic) {
      return Optional.of(container(generic, json));
    }
    if (type.equals(JsonObject.class)) {
      return json instanceof JsonObject ? Optional.of(json) : Optional.empty();
    }
    if (type instanceof Class<?> record && record.isRecord()) {
      return json instanceof JsonObject object
          ? Optional.of(read(record, object))
          : Optional.empty();
    }
    return json.asText().flatMap(text -> scalar(type, text));
  }

  private static Optional<?> scalar(Type type, String text) {
    return switch (type.getTypeName()) {
      case "java.lang.String" -> Optional.of(text);
      case "boolean", "java.lang.Boolean" -> Optional.of(text.equals("true"));
      case "long", "java.lang.Long" -> integer(text);
      case "int", "java.lang.Integer" ->
          integer(text).map(count -> Math.clamp(count, 0, Integer.MAX_VALUE));
      case "java.time.Instant" -> Timestamps.parse(text);
      default -> throw new IllegalArgumentException("unsupported status field type: " + type);
    };
  }

  private static Optional<Long> integer(String text) {
    return INTEGER.matcher(text).matches() ? Optional.of(Long.valueOf(text)) : Optional.empty();
  }
}
