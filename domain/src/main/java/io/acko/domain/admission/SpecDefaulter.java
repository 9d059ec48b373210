package io.acko.domain.admission;

import io.acko.domain.json.FieldPath;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.spec.MonitoringSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Sets defaults for fields whose value must not change with the operator version, such as the
 * exporter image.
 *
 * <p>Defaults that the server or the renderer applies anyway are not written into the spec, where
 * they would override a template. If ACKO has already written one and an update drops it, it is
 * restored: otherwise the configuration hash would change and every pod would restart.
 */
public final class SpecDefaulter {
  private static final JsonArray READ_WRITE_ONCE = JsonArray.ofTexts(List.of("ReadWriteOnce"));

  private SpecDefaulter() {}

  /** Returns the object with its defaults; the same object if none is missing. */
  public static JsonObject applyDefaults(AdmissionRequest request) {
    JsonObject object = request.after();
    for (FieldDefault one : defaults(request)) {
      object = one.applyTo(object, request.before());
    }
    return object;
  }

  private static List<FieldDefault> defaults(AdmissionRequest request) {
    return switch (request.kind()) {
      case CLUSTER -> ofCluster(request);
      case TEMPLATE -> ofTemplate();
      case BACKUP, RESTORE, SCHEDULE -> List.of();
    };
  }

  private static List<FieldDefault> ofCluster(AdmissionRequest request) {
    Predicate<JsonObject> exports = object -> isTrue(object, "spec.monitoring.enabled");
    Predicate<JsonObject> scrapes =
        exports.and(object -> isTrue(object, "spec.monitoring.serviceMonitor.enabled"));
    Predicate<JsonObject> onHost = object -> isTrue(object, "spec.podSpec.hostNetwork");
    List<FieldDefault> defaults = new ArrayList<>();
    defaults.add(
        new FieldDefault(
            "spec.monitoring.exporterImage", exports, JsonValue.of(MonitoringSettings.IMAGE)));
    defaults.add(
        new FieldDefault("spec.monitoring.port", exports, JsonValue.of(MonitoringSettings.PORT)));
    defaults.add(
        new FieldDefault(
            "spec.monitoring.serviceMonitor.interval",
            scrapes,
            JsonValue.of(MonitoringSettings.INTERVAL)));
    defaults.add(new FieldDefault("spec.podSpec.multiPodPerHost", onHost, JsonValue.of(false)));
    defaults.add(
        new FieldDefault(
            "spec.podSpec.dnsPolicy", onHost, JsonValue.of("ClusterFirstWithHostNet")));
    defaults.addAll(LegacyConfigDefaults.of(request));
    return defaults;
  }

  private static List<FieldDefault> ofTemplate() {
    Predicate<JsonObject> schedules = object -> isSection(object, "spec.scheduling");
    Predicate<JsonObject> stores = object -> isSection(object, "spec.storage");
    return List.of(
        new FieldDefault(
            "spec.scheduling.podAntiAffinityLevel", schedules, JsonValue.of("preferred")),
        new FieldDefault("spec.storage.volumeMode", stores, JsonValue.of("Filesystem")),
        new FieldDefault("spec.storage.accessModes", stores, READ_WRITE_ONCE));
  }

  private static boolean isTrue(JsonObject object, String path) {
    return text(object, path).equals(Optional.of("true"));
  }

  private static boolean isSection(JsonObject object, String path) {
    return FieldPath.parse(path).in(object).filter(JsonObject.class::isInstance).isPresent();
  }

  private static Optional<String> text(JsonObject object, String path) {
    return FieldPath.parse(path).in(object).flatMap(JsonValue::asText);
  }
}
