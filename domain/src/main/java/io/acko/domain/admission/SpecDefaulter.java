package io.acko.domain.admission;

import io.acko.domain.failure.ReadResult;
import io.acko.domain.json.FieldPath;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.spec.MonitoringSettings;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Writes defaults into a spec during admission.
 *
 * <p>A default that is stored in the spec stays the same after an operator upgrade. This class sets
 * only the fields that need this, such as the port of the metrics exporter. It cannot set the
 * exporter image or the anti-affinity: these defaults depend on when the cluster was created, and
 * admission does not have this information.
 *
 * <p>Some defaults apply anyway when the configuration is rendered or the server starts. This class
 * does not write them into the spec, because they would then override the values of a template.
 *
 * <p>The Go operator did write such defaults into the spec. If an update removes such a default,
 * this class restores the default. Otherwise the configuration hash would change, and every pod
 * would restart.
 */
public final class SpecDefaulter {
  private static final String CONFIG = "spec.aerospikeConfig.";
  private static final String CLUSTER_NAME = CONFIG + "service.cluster-name";
  private static final JsonArray READ_WRITE_ONCE = JsonArray.ofTexts(List.of("ReadWriteOnce"));

  private SpecDefaulter() {}

  /**
   * Returns the object with its defaults added. If no default is missing, the object is unchanged.
   */
  public static JsonObject applyDefaults(AdmissionRequest request) {
    JsonObject object = request.after();
    if (SpecLimits.violation(object.map("spec")).isPresent()) {
      return object;
    }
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
    Stream<FieldDefault> own =
        Stream.of(
            new FieldDefault(
                "spec.monitoring.port", exports, JsonValue.of(MonitoringSettings.PORT)),
            new FieldDefault(
                "spec.monitoring.serviceMonitor.interval",
                scrapes,
                JsonValue.of(MonitoringSettings.INTERVAL)),
            new FieldDefault("spec.podSpec.multiPodPerHost", onHost, JsonValue.of(false)),
            new FieldDefault(
                "spec.podSpec.dnsPolicy", onHost, JsonValue.of("ClusterFirstWithHostNet")));
    return Stream.concat(own, ackoDefaults(request).stream()).toList();
  }

  private static List<FieldDefault> ofTemplate() {
    Predicate<JsonObject> stores = object -> isSection(object, "spec.storage");
    return List.of(
        new FieldDefault("spec.storage.volumeMode", stores, JsonValue.of("Filesystem")),
        new FieldDefault("spec.storage.accessModes", stores, READ_WRITE_ONCE));
  }

  private static boolean isTrue(JsonObject object, String path) {
    return at(object, path).flatMap(JsonValue::asText).equals(Optional.of("true"));
  }

  private static boolean isSection(JsonObject object, String path) {
    return at(object, path).filter(JsonObject.class::isInstance).isPresent();
  }

  /**
   * Returns the defaults that the webhook of the Go operator (ACKO) wrote into {@code
   * aerospikeConfig}, so that an update cannot remove them. A default is returned only if the
   * stored object already has that value, and neither the template nor its overrides set the field.
   * For {@code cluster-name}, see also {@link #runsUnnamed}.
   */
  private static List<FieldDefault> ackoDefaults(AdmissionRequest request) {
    Optional<JsonObject> template = template(request);
    if (request.before().isEmpty() || template.isEmpty()) {
      return List.of();
    }
    return writtenByAcko(request.after()).entrySet().stream()
        .filter(one -> at(request.before().get(), one.getKey()).equals(Optional.of(one.getValue())))
        .filter(one -> at(template.get(), one.getKey()).isEmpty())
        .filter(one -> !one.getKey().equals(CLUSTER_NAME) || !runsUnnamed(request.before().get()))
        .map(one -> new FieldDefault(one.getKey(), _ -> true, one.getValue()))
        .toList();
  }

  /**
   * Returns whether the last valid spec sets no {@code cluster-name}. If the stored spec has a name
   * in this case, the name may come from a rename that the reconcile has rejected. The user must be
   * able to remove the name.
   */
  private static boolean runsUnnamed(JsonObject stored) {
    return stored
        .at("status", "internal", "acceptedSpec")
        .or(() -> stored.at("status", "appliedSpec"))
        .filter(spec -> at(JsonObject.of("spec", spec), CLUSTER_NAME).isEmpty())
        .isPresent();
  }

  private static TreeMap<String, JsonValue> writtenByAcko(JsonObject object) {
    TreeMap<String, JsonValue> defaults = new TreeMap<>();
    defaults.put(CLUSTER_NAME, JsonValue.of(object.text("metadata", "name").orElse("")));
    defaults.put(CONFIG + "service.proto-fd-max", JsonValue.of(15_000));
    defaults.put(CONFIG + "network.service.port", JsonValue.of(3000));
    defaults.put(CONFIG + "network.fabric.port", JsonValue.of(3001));
    defaults.put(CONFIG + "network.heartbeat.port", JsonValue.of(3002));
    defaults.put(CONFIG + "network.heartbeat.mode", JsonValue.of("mesh"));
    return defaults;
  }

  /**
   * Returns the template with its overrides, which take precedence over defaults; empty if the
   * template is unknown.
   */
  private static Optional<JsonObject> template(AdmissionRequest request) {
    JsonObject overrides = request.after().map("spec").map("overrides");
    return AdmissionRequest.templateName(request.after())
        .map(request::template)
        .map(
            result ->
                result instanceof ReadResult.NotFound
                    ? Optional.of(JsonObject.EMPTY)
                    : result.found())
        .orElse(Optional.of(JsonObject.EMPTY))
        .map(object -> object.map("spec").overlaidBy(overrides))
        .map(spec -> JsonObject.of("spec", spec));
  }

  private static Optional<JsonValue> at(JsonObject object, String path) {
    return FieldPath.parse(path).in(object);
  }
}
