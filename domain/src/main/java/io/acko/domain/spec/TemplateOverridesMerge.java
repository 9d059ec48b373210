package io.acko.domain.spec;

import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import java.util.List;
import java.util.Optional;

/** Applies a cluster's overrides to its template, merging each field to the same depth as ACKO. */
final class TemplateOverridesMerge {
  private static final List<String> REPLACED_FIELDS =
      List.of(
          "image",
          "size",
          "storage",
          "resources",
          "rackConfig",
          "monitoring",
          "aerospikeNetworkPolicy");

  private TemplateOverridesMerge() {}

  static JsonObject apply(JsonObject template, JsonObject overrides) {
    JsonObject all = template;
    for (String field : REPLACED_FIELDS) {
      Optional<JsonValue> over = overrides.get(field).filter(value -> !value.isEmpty());
      all = over.isPresent() ? all.with(field, over.get()) : all;
    }
    if (overrides.get("aerospikeConfig").orElse(null) instanceof JsonObject config) {
      all = all.with("aerospikeConfig", all.map("aerospikeConfig").overlaidBy(config));
    }
    if (overrides.get("scheduling").orElse(null) instanceof JsonObject scheduling) {
      JsonObject merged = all.map("scheduling");
      for (var field : scheduling.entries().entrySet()) {
        merged = merged.with(field.getKey(), field.getValue());
      }
      all = all.with("scheduling", merged);
    }
    return all;
  }
}
