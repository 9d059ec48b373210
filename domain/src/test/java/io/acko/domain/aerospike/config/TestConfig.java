package io.acko.domain.aerospike.config;

import io.acko.domain.Doc;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import java.util.ArrayList;
import java.util.List;

/**
 * A complete configuration with one parameter set in its context, and the path of that parameter.
 */
public record TestConfig(JsonObject config, String path) {

  /** A minimal valid configuration. */
  public static final JsonObject BASE =
      Doc.of(
          """
          {service: {cluster-name: demo},
           network: {service: {port: 3000}, heartbeat: {mode: mesh, port: 3002}, fabric: {port: 3001}},
           namespaces: [{name: test, replication-factor: 2, storage-engine: {type: memory, data-size: 1G}}]}
          """);

  public static TestConfig of(String context, String name, JsonValue value) {
    JsonObject one = JsonObject.build().put(name, value).build();
    String[] steps = context.split("/", -1);
    return switch (steps[0]) {
      case "logging" -> logging(steps[1], one, name);
      case "network" ->
          new TestConfig(
              BASE.overlaidBy(in(steps[0], in(steps[1], one))), "network." + steps[1] + "." + name);
      case "namespace" -> namespace(steps.length == 1 ? "" : steps[1], one, name);
      default -> new TestConfig(BASE.overlaidBy(in(context, one)), context + "." + name);
    };
  }

  private static TestConfig logging(String kind, JsonObject one, String name) {
    String sink = kind.equals("file") ? "/var/log/a.log" : kind;
    return new TestConfig(
        BASE.with("logging", JsonArray.of(one.with("name", JsonValue.of(sink)))),
        "logging[0]." + name);
  }

  private static TestConfig namespace(String inner, JsonObject one, String name) {
    JsonObject namespace = BASE.list("namespaces").maps().getFirst();
    String path = "namespaces[0].";
    return switch (inner) {
      case "" -> new TestConfig(with(namespace.overlaidBy(one)), path + name);
      case "set" ->
          new TestConfig(
              with(namespace.with("sets", JsonArray.of(one.with("name", JsonValue.of("demo"))))),
              path + "sets[0]." + name);
      case "storage-engine-memory" ->
          new TestConfig(
              with(namespace.overlaidBy(in("storage-engine", one))),
              path + "storage-engine." + name);
      case "storage-engine-device" ->
          new TestConfig(
              with(
                  namespace.with(
                      "storage-engine",
                      Doc.of("{type: device, file: /data/a, filesize: 4G}").overlaidBy(one))),
              path + "storage-engine." + name);
      default -> new TestConfig(with(namespace.with(inner, one)), path + inner + "." + name);
    };
  }

  private static JsonObject with(JsonObject namespace) {
    return BASE.with("namespaces", JsonArray.of(namespace));
  }

  private static JsonObject in(String name, JsonObject inside) {
    return JsonObject.build().put(name, inside).build();
  }

  /** Merges two configurations, including the settings of their namespaces. */
  public static JsonObject joined(JsonObject config, JsonObject more) {
    JsonObject merged = config;
    for (var entry : more.entries().entrySet()) {
      JsonValue here = config.get(entry.getKey()).orElse(JsonObject.EMPTY);
      merged =
          merged.with(
              entry.getKey(),
              switch (entry.getValue()) {
                case JsonObject map -> joined(here.asMap(), map);
                case JsonArray list when here instanceof JsonArray both -> zipped(both, list);
                case JsonValue other -> other;
              });
    }
    return merged;
  }

  private static JsonArray zipped(JsonArray one, JsonArray other) {
    List<JsonValue> items = new ArrayList<>();
    for (int i = 0; i < Math.max(one.items().size(), other.items().size()); i++) {
      JsonValue left = i < one.items().size() ? one.items().get(i) : JsonObject.EMPTY;
      JsonValue right = i < other.items().size() ? other.items().get(i) : JsonObject.EMPTY;
      items.add(joined(left.asMap(), right.asMap()));
    }
    return new JsonArray(items);
  }
}
