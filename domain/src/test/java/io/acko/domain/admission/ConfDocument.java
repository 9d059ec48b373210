package io.acko.domain.admission;

import io.acko.domain.aerospike.conffile.ConfBlock;
import io.acko.domain.aerospike.conffile.ConfFile;
import io.acko.domain.aerospike.conffile.ConfItem;
import io.acko.domain.aerospike.conffile.ConfSetting;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Converts a parsed {@code aerospike.conf} back to {@code aerospikeConfig}. */
final class ConfDocument {
  private static final Map<String, String> LISTS = Map.of("namespace", "namespaces", "set", "sets");

  private ConfDocument() {}

  static JsonObject of(ConfFile conf) {
    return map(conf.items());
  }

  private static JsonObject map(List<ConfItem> items) {
    JsonObject map = JsonObject.EMPTY;
    for (ConfItem item : items) {
      map =
          switch (item) {
            case ConfSetting setting when setting.name().equals("storage-engine") ->
                map.with("storage-engine", typed(setting.values().getFirst(), JsonObject.EMPTY));
            case ConfSetting setting ->
                added(map, setting.name(), JsonValue.of(String.join(" ", setting.values())));
            case ConfBlock block -> block(map, block);
          };
    }
    return map;
  }

  private static JsonObject block(JsonObject map, ConfBlock block) {
    JsonObject inside = map(block.items());
    String label = String.join(" ", block.label());
    return switch (block.name()) {
      case "storage-engine" -> map.with(block.name(), typed(label, inside));
      case "logging" -> map.with("logging", sinks(block));
      case "namespace", "set" ->
          map.with(
              LISTS.get(block.name()),
              with(map.list(LISTS.get(block.name())), inside.with("name", JsonValue.of(label))));
      default -> map.with(block.name(), inside);
    };
  }

  private static JsonArray sinks(ConfBlock logging) {
    List<JsonValue> sinks = new ArrayList<>();
    for (ConfItem item : logging.items()) {
      if (item instanceof ConfBlock sink) {
        String name = sink.name().equals("file") ? sink.label().getFirst() : sink.name();
        sinks.add(map(sink.items()).with("name", JsonValue.of(name)));
      }
    }
    return JsonArray.of(sinks);
  }

  private static JsonObject typed(String type, JsonObject inside) {
    return inside.with("type", JsonValue.of(type));
  }

  /** A repeated name becomes a list. */
  private static JsonObject added(JsonObject map, String name, JsonValue value) {
    Optional<JsonValue> there = map.get(name);
    if (there.isEmpty()) {
      return map.with(name, value);
    }
    JsonArray list = there.get() instanceof JsonArray many ? many : JsonArray.of(there.get());
    return map.with(name, with(list, value));
  }

  private static JsonArray with(JsonArray list, JsonValue item) {
    List<JsonValue> items = new ArrayList<>(list.items());
    items.add(item);
    return new JsonArray(items);
  }
}
