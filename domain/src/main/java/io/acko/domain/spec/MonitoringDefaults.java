package io.acko.domain.spec;

import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;

/** Applies ACKO's defaults to {@code spec.monitoring}. */
public final class MonitoringDefaults {

  private MonitoringDefaults() {}

  /** Returns the section with its defaults; unchanged if monitoring is disabled. */
  public static JsonObject applyDefaults(JsonObject monitoring) {
    if (!isEnabled(monitoring)) {
      return monitoring;
    }
    JsonObject completed =
        orElse(monitoring, "exporterImage", JsonValue.of(MonitoringSettings.IMAGE));
    completed = orElse(completed, "port", JsonValue.of(MonitoringSettings.PORT));
    JsonObject scraping = completed.map("serviceMonitor");
    return isEnabled(scraping)
        ? completed.with(
            "serviceMonitor",
            orElse(scraping, "interval", JsonValue.of(MonitoringSettings.INTERVAL)))
        : completed;
  }

  private static boolean isEnabled(JsonObject section) {
    return section.isTrue("enabled");
  }

  private static JsonObject orElse(JsonObject map, String field, JsonValue defaultValue) {
    return map.get(field).filter(value -> !EffectiveSpec.isUnset(value)).isPresent()
        ? map
        : map.with(field, defaultValue);
  }
}
