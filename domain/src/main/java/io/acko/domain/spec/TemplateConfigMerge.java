package io.acko.domain.spec;

import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import java.util.List;
import java.util.Optional;

/**
 * Merges the Aerospike configuration of a template into a spec. Values that the spec sets take
 * precedence. {@code namespaceDefaults} applies only to the Aerospike namespaces in the list {@code
 * namespaces}, and not to the other forms that {@link NamespaceSections} reads.
 *
 * @param config the template's configuration, with the sections {@code service}, {@code
 *     namespaceDefaults} and {@code network.heartbeat}
 */
record TemplateConfigMerge(JsonObject config) {
  private static final String CONFIG = "aerospikeConfig";
  private static final List<String> HEARTBEAT = List.of("mode", "interval", "timeout");

  JsonObject mergeInto(JsonObject spec) {
    JsonValue own = spec.get(CONFIG).orElse(JsonObject.EMPTY);
    if (config.isEmpty() || !(own instanceof JsonObject written)) {
      return spec;
    }
    JsonObject merged = withNamespaces(withHeartbeat(withService(written)));
    return merged.isEmpty() ? spec : spec.with(CONFIG, merged);
  }

  private JsonObject withService(JsonObject written) {
    JsonObject service = config.map("service");
    JsonValue own = written.get("service").orElse(JsonObject.EMPTY);
    return service.isEmpty() || !(own instanceof JsonObject map)
        ? written
        : written.with("service", service.overlaidBy(map));
  }

  private JsonObject withHeartbeat(JsonObject written) {
    JsonObject given = config.map("network").map("heartbeat");
    JsonValue network = written.get("network").orElse(JsonObject.EMPTY);
    JsonValue heartbeat = network.asMap().get("heartbeat").orElse(JsonObject.EMPTY);
    if (!(network instanceof JsonObject around) || !(heartbeat instanceof JsonObject own)) {
      return written;
    }
    JsonObject merged = own;
    for (String field : HEARTBEAT) {
      Optional<JsonValue> value = given.get(field).filter(one -> !EffectiveSpec.isUnset(one));
      merged =
          own.get(field).isEmpty() && value.isPresent() ? merged.with(field, value.get()) : merged;
    }
    return merged.equals(own) ? written : written.with("network", around.with("heartbeat", merged));
  }

  private JsonObject withNamespaces(JsonObject written) {
    JsonObject defaults = config.map("namespaceDefaults");
    if (defaults.isEmpty()
        || !(written.get("namespaces").orElse(null) instanceof JsonArray(List<JsonValue> items))) {
      return written;
    }
    List<JsonValue> merged =
        items.stream()
            .map(item -> item instanceof JsonObject map ? defaults.overlaidBy(map) : item)
            .toList();
    return written.with("namespaces", JsonArray.of(merged));
  }
}
