package io.acko.domain.aerospike.config;

import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.spec.ClusterDefaults;
import io.acko.domain.spec.ClusterSpec;
import java.util.List;

/**
 * Which of two copies of a record wins when nodes merge their data (server 8.1.2).
 *
 * <p>By default the server keeps the copy with more updates. A key that is deleted and written
 * again starts counting at 1, so the old copy of a returning node replaces it.
 */
public final class ConflictResolution {
  /** The namespace parameter. */
  public static final String SETTING = "conflict-resolution-policy";

  /** Completes a sentence about a namespace that does not resolve conflicts by time. */
  public static final String RISK =
      "resolves conflicts by generation, so a key that is deleted and rewritten while a pod is down can get its old value back";

  /** What removes that risk. */
  public static final String REMEDY =
      "set conflict-resolution-policy: last-update-time in the namespace, and keep the clocks of the Kubernetes nodes synchronized";

  private static final String BY_TIME = "last-update-time";

  private ConflictResolution() {}

  /** Returns the namespaces that resolve conflicts by generation in any rack. */
  public static List<String> byGeneration(ClusterSpec spec, ClusterDefaults defaults) {
    return ServerConfig.ofRacks(spec)
        .flatMap(config -> config.document().stream())
        .flatMap(config -> withDefault(config, defaults).objects("namespaces"))
        .filter(
            namespace -> namespace.nonEmptyText(SETTING).orElse("generation").equals("generation"))
        .map(namespace -> namespace.text("name").orElse(""))
        .distinct()
        .toList();
  }

  /** Adds the cluster's default to the namespaces that set no policy. */
  static JsonObject withDefault(JsonObject config, ClusterDefaults defaults) {
    List<JsonValue> namespaces = config.list("namespaces").items();
    return defaults.resolvesConflictsByTime() && !namespaces.isEmpty()
        ? config.with(
            "namespaces",
            JsonArray.of(namespaces.stream().map(ConflictResolution::byTimeUnlessSet).toList()))
        : config;
  }

  private static JsonValue byTimeUnlessSet(JsonValue value) {
    return value instanceof JsonObject namespace
            && namespace.get(SETTING).stream().allMatch(JsonValue::isEmpty)
        ? namespace.with(SETTING, JsonValue.of(BY_TIME))
        : value;
  }
}
