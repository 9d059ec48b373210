package io.acko.adapters.cli.bundle;

import io.acko.domain.document.ListValue;
import io.acko.domain.document.MapValue;
import io.acko.domain.document.Value;
import io.acko.domain.observation.Reading;
import java.lang.reflect.RecordComponent;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** What was observed as a document, whatever it is made of, so that nothing is forgotten here. */
final class Records {
  private Records() {}

  static Value document(Object object) {
    return switch (object) {
      case Value value -> value;
      case Reading.Known<?>(Object known) -> document(known);
      case Reading.Unknown<?>(String why) -> Value.of("unknown: " + why);
      case Optional<?> some -> some.<Value>map(Records::document).orElseGet(() -> Value.of("none"));
      case Boolean truth -> Value.of(truth.booleanValue());
      case Integer number -> Value.of(number.longValue());
      case Long number -> Value.of(number.longValue());
      case Collection<?> all -> ListValue.of(all.stream().map(Records::document).toList());
      case Map<?, ?> map -> entries(map);
      case Record group -> parts(group);
      default -> Value.of(String.valueOf(object));
    };
  }

  private static MapValue entries(Map<?, ?> map) {
    Map<String, Value> entries = new TreeMap<>();
    map.forEach((key, value) -> entries.put(String.valueOf(key), document(value)));
    return MapValue.of(entries);
  }

  /** A record of one part, such as an id, is that part. */
  private static Value parts(Record group) {
    RecordComponent[] components = group.getClass().getRecordComponents();
    if (components.length == 1) {
      return document(part(group, components[0]));
    }
    Map<String, Value> parts = new TreeMap<>();
    for (RecordComponent component : components) {
      parts.put(component.getName(), document(part(group, component)));
    }
    return MapValue.of(parts);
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
