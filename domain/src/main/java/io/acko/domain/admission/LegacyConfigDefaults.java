package io.acko.domain.admission;

import io.acko.domain.failure.ReadResult;
import io.acko.domain.json.FieldPath;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The defaults that ACKO's webhook wrote into {@code aerospikeConfig}. They are preserved on
 * update, but never added.
 */
final class LegacyConfigDefaults {
  private static final String CONFIG = "spec.aerospikeConfig.";
  private static final String CLUSTER_NAME = CONFIG + "service.cluster-name";

  private LegacyConfigDefaults() {}

  /** Returns one default for each field in which the stored object has ACKO's default value. */
  static List<FieldDefault> of(AdmissionRequest request) {
    Optional<JsonObject> template = template(request);
    if (request.before().isEmpty() || template.isEmpty()) {
      return List.of();
    }
    return written(request.after()).entrySet().stream()
        .filter(one -> at(request.before().get(), one.getKey()).equals(Optional.of(one.getValue())))
        .filter(one -> at(template.get(), one.getKey()).isEmpty())
        .filter(one -> !one.getKey().equals(CLUSTER_NAME) || !runsUnnamed(request.before().get()))
        .map(one -> new FieldDefault(one.getKey(), _ -> true, one.getValue()))
        .toList();
  }

  /**
   * Returns whether the last valid spec sets no {@code cluster-name}. The stored name may then be a
   * rename that the reconcile has rejected, and the user must be able to remove it.
   */
  private static boolean runsUnnamed(JsonObject stored) {
    return stored
        .at("status", "internal", "acceptedSpec")
        .or(() -> stored.at("status", "appliedSpec"))
        .filter(spec -> at(JsonObject.of("spec", spec), CLUSTER_NAME).isEmpty())
        .isPresent();
  }

  private static TreeMap<String, JsonValue> written(JsonObject object) {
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
        .map(spec -> JsonObject.build().put("spec", spec).build());
  }

  private static Optional<JsonValue> at(JsonObject object, String path) {
    return FieldPath.parse(path).in(object);
  }
}
