package io.acko.domain.spec;

import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The spec of a cluster with its template's values where it leaves them open.
 *
 * <p>The cluster's own values win over {@code overrides}, and those over the template; what the
 * peer's webhook would have filled in before is filled in after all of them, so that it beats none.
 */
public final class EffectiveSpec {
  private EffectiveSpec() {}

  /**
   * Lays the template under a spec; a pure function of any two documents.
   *
   * @param template the spec of the template; empty if there is none
   */
  public static JsonObject of(JsonObject spec, JsonObject template, ObjectNames names) {
    JsonObject below = TemplateOverridesMerge.overridden(template, spec.map("overrides"));
    if (below.isEmpty()) {
      return spec;
    }
    JsonObject effective = spec;
    effective = orElse(effective, "size", below, EffectiveSpec::isNone);
    effective = orElse(effective, "image", below, EffectiveSpec::isNone);
    effective = new TemplateConfigMerge(below.map("aerospikeConfig")).under(effective);
    effective = new TemplatePodMerge(below, names).under(effective);
    effective = withStorage(effective, below);
    effective = withMonitoring(effective, below);
    return orElse(effective, "aerospikeNetworkPolicy", below, JsonValue::isEmpty);
  }

  private static JsonObject withMonitoring(JsonObject spec, JsonObject below) {
    return spec.get("monitoring").filter(own -> !own.isEmpty()).isPresent()
            || !(below.get("monitoring").orElse(null) instanceof JsonObject monitoring)
        ? spec
        : spec.with("monitoring", MonitoringDefaults.complete(monitoring));
  }

  private static JsonObject withStorage(JsonObject spec, JsonObject below) {
    JsonObject storage = spec.map("storage");
    boolean open =
        storage.list("volumes").isEmpty()
            && spec.get("storage").stream()
                .allMatch(own -> own.isEmpty() || own instanceof JsonObject);
    return open && below.get("storage").orElse(null) instanceof JsonObject data
        ? spec.with("storage", storage.with("volumes", JsonArray.of(dataVolume(data))))
        : spec;
  }

  /** The one volume of a template, as the peer builds it. */
  private static JsonObject dataVolume(JsonObject storage) {
    JsonValue modes =
        storage
            .get("accessModes")
            .filter(given -> !given.isEmpty())
            .orElse(JsonArray.ofTexts(List.of("ReadWriteOnce")));
    JsonObject claim =
        JsonObject.build()
            .put("storageClass", storage.get("storageClassName").filter(name -> !isNone(name)))
            .put(
                "volumeMode",
                storage.text("volumeMode").filter(m -> !m.isEmpty()).orElse("Filesystem"))
            .put("accessModes", modes)
            .put("size", storage.text("resources", "requests", "storage").orElse("1Gi"))
            .build();
    return JsonObject.build()
        .put("name", "data")
        .put("source", JsonObject.build().put("persistentVolume", claim).build())
        .put("aerospike", JsonObject.build().put("path", "/opt/aerospike/data").build())
        .build();
  }

  private static JsonObject orElse(
      JsonObject spec, String field, JsonObject below, Predicate<JsonValue> isOpen) {
    Optional<JsonValue> other = below.get(field).filter(value -> !value.isEmpty());
    boolean open = spec.get(field).stream().allMatch(isOpen);
    return open && other.isPresent() ? spec.with(field, other.get()) : spec;
  }

  /** No size and no name: nothing, zero or the empty text. */
  static boolean isNone(JsonValue value) {
    return value.isEmpty()
        || value.asText().filter(text -> text.isEmpty() || text.equals("0")).isPresent();
  }
}
