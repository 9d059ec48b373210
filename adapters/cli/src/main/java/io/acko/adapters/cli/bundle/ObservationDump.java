package io.acko.adapters.cli.bundle;

import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import java.lang.reflect.RecordComponent;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Converts observed state to JSON by reflection, so that new fields are included automatically. */
final class ObservationDump {
  private ObservationDump() {}

  static JsonValue document(Object object) {
    return switch (object) {
      case JsonValue value -> value;
      case Reading.Known<?>(Object known) -> document(known);
      case Reading.Unknown<?>(String why) -> JsonValue.of("unknown: " + why);
      case Optional<?> some ->
          some.<JsonValue>map(ObservationDump::document).orElseGet(() -> JsonValue.of("none"));
      case Boolean truth -> JsonValue.of(truth.booleanValue());
      case Integer number -> JsonValue.of(number.longValue());
      case Long number -> JsonValue.of(number.longValue());
      case Collection<?> all -> JsonArray.of(all.stream().map(ObservationDump::document).toList());
      case Map<?, ?> map -> entries(map);
      case Record group -> parts(group);
      default -> JsonValue.of(String.valueOf(object));
    };
  }

  private static JsonObject entries(Map<?, ?> map) {
    Map<String, JsonValue> entries = new TreeMap<>();
    map.forEach((key, value) -> entries.put(String.valueOf(key), document(value)));
    return JsonObject.of(entries);
  }

  /** A record with one component, such as an ID, is written as that component. */
  private static JsonValue parts(Record group) {
    RecordComponent[] components = group.getClass().getRecordComponents();
    if (components.length == 1) {
      return document(part(group, components[0]));
    }
    Map<String, JsonValue> parts = new TreeMap<>();
    for (RecordComponent component : components) {
      parts.put(component.getName(), document(part(group, component)));
    }
    return JsonObject.of(parts);
  }

  private static Object part(Record group, RecordComponent component) {
    try {
      component.getAccessor().setAccessible(true);
      return component.getAccessor().invoke(group);
    } catch (ReflectiveOperationException hidden) {
      return "not readable: " + hidden.getClass().getSimpleName();
    }
  }
}
