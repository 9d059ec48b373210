package io.acko.domain.aerospike.config;

import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.spec.ClusterDefaults;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.NamespaceSections;
import java.util.List;
import java.util.stream.Stream;

/** The namespace parameters that {@link ClusterDefaults} adds where the spec does not set them. */
public final class NamespaceDefaults {
  private static final String NSUP_PERIOD = "nsup-period";

  /**
   * How often the server removes expired records. The official image uses the same value. With the
   * server's built-in default of 0, writes with a TTL are refused.
   */
  private static final int NSUP_PERIOD_SECONDS = 120;

  private NamespaceDefaults() {}

  /**
   * Returns the namespaces that refuse writes with a TTL because {@code nsup-period} is not set. A
   * namespace in which the user has set it to 0 is not included.
   */
  public static List<String> refusingTtl(ClusterSpec spec, ClusterDefaults defaults) {
    return namespaces(spec, defaults)
        .filter(NamespaceDefaults::lacksExpiration)
        .map(namespace -> namespace.text("name").orElse(""))
        .distinct()
        .toList();
  }

  /** Returns the namespaces of all racks, with the defaults. */
  static Stream<JsonObject> namespaces(ClusterSpec spec, ClusterDefaults defaults) {
    return ServerConfig.ofRacks(spec)
        .flatMap(config -> config.document().stream())
        .flatMap(config -> NamespaceSections.in(addTo(config, defaults)));
  }

  static JsonObject addTo(JsonObject config, ClusterDefaults defaults) {
    return NamespaceSections.change(config, namespace -> defaulted(namespace, defaults));
  }

  private static JsonObject defaulted(JsonObject written, ClusterDefaults defaults) {
    JsonObject namespace = written;
    if (defaults.resolvesConflictsByTime() && isUnset(written, ConflictResolution.SETTING)) {
      namespace =
          namespace.with(ConflictResolution.SETTING, JsonValue.of(ConflictResolution.BY_TIME));
    }
    if (defaults.expiresRecords() && lacksExpiration(written)) {
      namespace = namespace.with(NSUP_PERIOD, JsonValue.of(NSUP_PERIOD_SECONDS));
    }
    return namespace;
  }

  private static boolean lacksExpiration(JsonObject namespace) {
    return isUnset(namespace, NSUP_PERIOD)
        && ServerConfig.parameter(namespace, "allow-ttl-without-nsup")
            .flatMap(JsonValue::asText)
            .filter("true"::equals)
            .isEmpty();
  }

  static boolean isUnset(JsonObject namespace, String setting) {
    return namespace.get(setting).stream().allMatch(JsonValue::isEmpty);
  }
}
