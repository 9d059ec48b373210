package io.acko.domain.spec;

import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Merges a template into the spec of a cluster.
 *
 * <p>The cluster's own values take precedence over {@code overrides}, and {@code overrides} takes
 * precedence over the template. Defaults are applied last, so they fill only the fields that are
 * still unset.
 */
public final class EffectiveSpec {
  /** The fields in which {@code overrides} replaces the template's whole value, without merging. */
  private static final List<String> REPLACED_FIELDS =
      List.of(
          "image",
          "size",
          "storage",
          "resources",
          "rackConfig",
          "monitoring",
          "aerospikeNetworkPolicy");

  private EffectiveSpec() {}

  /**
   * Returns the effective spec. Neither the spec nor the template has to be valid.
   *
   * @param template the spec of the template; empty if the cluster has no template
   */
  public static JsonObject of(JsonObject spec, JsonObject template, ObjectNames names) {
    JsonObject base = withOverrides(template, spec.map("overrides"));
    return withExporterImage(base.isEmpty() ? spec : merge(spec, base, names), names.defaults());
  }

  /**
   * Writes the cluster's default exporter image into a spec that enables monitoring and names no
   * image. The hash that decides whether pods restart is computed only from the spec, so the spec
   * must show the image. The Go operator's default is not written, because a missing image already
   * means that default.
   */
  private static JsonObject withExporterImage(JsonObject spec, ClusterDefaults defaults) {
    JsonObject monitoring = spec.map("monitoring");
    String image = defaults.exporterImage();
    if (!monitoring.isTrue("enabled") || image.equals(MonitoringSettings.ACKO_IMAGE)) {
      return spec;
    }
    return spec.with("monitoring", withDefault(monitoring, "exporterImage", JsonValue.of(image)));
  }

  private static JsonObject merge(JsonObject spec, JsonObject base, ObjectNames names) {
    JsonObject effective = spec;
    effective = orElse(effective, "size", base, EffectiveSpec::isUnset);
    effective = orElse(effective, "image", base, EffectiveSpec::isUnset);
    effective = new TemplateConfigMerge(base.map("aerospikeConfig")).mergeInto(effective);
    effective = new TemplatePodMerge(base, names).mergeInto(effective);
    effective = withStorage(effective, base);
    effective = withMonitoring(effective, base, names.defaults());
    return orElse(effective, "aerospikeNetworkPolicy", base, JsonValue::isEmpty);
  }

  private static JsonObject withMonitoring(
      JsonObject spec, JsonObject base, ClusterDefaults defaults) {
    return spec.get("monitoring").filter(own -> !own.isEmpty()).isPresent()
            || !(base.get("monitoring").orElse(null) instanceof JsonObject monitoring)
        ? spec
        : spec.with("monitoring", withMonitoringDefaults(monitoring, defaults));
  }

  private static JsonObject withStorage(JsonObject spec, JsonObject base) {
    JsonObject storage = spec.map("storage");
    boolean unset =
        storage.list("volumes").isEmpty()
            && spec.get("storage").stream()
                .allMatch(own -> own.isEmpty() || own instanceof JsonObject);
    return unset && base.get("storage").orElse(null) instanceof JsonObject data
        ? spec.with("storage", storage.with("volumes", JsonArray.of(dataVolume(data))))
        : spec;
  }

  /** Builds the template's data volume as the Go operator does. */
  private static JsonObject dataVolume(JsonObject storage) {
    JsonValue modes =
        storage
            .get("accessModes")
            .filter(given -> !given.isEmpty())
            .orElse(JsonArray.ofTexts(List.of("ReadWriteOnce")));
    JsonObject claim =
        JsonObject.build()
            .put("storageClass", storage.get("storageClassName").filter(name -> !isUnset(name)))
            .put(
                "volumeMode",
                storage.text("volumeMode").filter(m -> !m.isEmpty()).orElse("Filesystem"))
            .put("accessModes", modes)
            .put("size", storage.text("resources", "requests", "storage").orElse("1Gi"))
            .build();
    return JsonObject.build()
        .put("name", "data")
        .put("source", JsonObject.of("persistentVolume", claim))
        .put("aerospike", JsonObject.of("path", "/opt/aerospike/data"))
        .build();
  }

  private static JsonObject orElse(
      JsonObject spec, String field, JsonObject base, Predicate<JsonValue> isUnset) {
    Optional<JsonValue> other = base.get(field).filter(value -> !value.isEmpty());
    boolean unset = spec.get(field).stream().allMatch(isUnset);
    return unset && other.isPresent() ? spec.with(field, other.get()) : spec;
  }

  /** Returns whether a value counts as unset: absent, zero or the empty string. */
  public static boolean isUnset(JsonValue value) {
    return value.isEmpty()
        || value.asText().filter(text -> text.isEmpty() || text.equals("0")).isPresent();
  }

  /**
   * Applies a cluster's overrides to its template, merging each field to the same depth as the Go
   * operator.
   */
  private static JsonObject withOverrides(JsonObject template, JsonObject overrides) {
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

  /** Applies the defaults to {@code spec.monitoring}, unless monitoring is disabled. */
  private static JsonObject withMonitoringDefaults(
      JsonObject monitoring, ClusterDefaults defaults) {
    if (!monitoring.isTrue("enabled")) {
      return monitoring;
    }
    JsonObject completed =
        withDefault(monitoring, "exporterImage", JsonValue.of(defaults.exporterImage()));
    completed = withDefault(completed, "port", JsonValue.of(MonitoringSettings.PORT));
    JsonObject scraping = completed.map("serviceMonitor");
    return scraping.isTrue("enabled")
        ? completed.with(
            "serviceMonitor",
            withDefault(scraping, "interval", JsonValue.of(MonitoringSettings.INTERVAL)))
        : completed;
  }

  private static JsonObject withDefault(JsonObject map, String field, JsonValue defaultValue) {
    return map.get(field).filter(value -> !isUnset(value)).isPresent()
        ? map
        : map.with(field, defaultValue);
  }
}
