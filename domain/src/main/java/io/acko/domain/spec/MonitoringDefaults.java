package io.acko.domain.spec;

import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import java.util.Optional;

/** Applies ACKO's defaults to {@code spec.monitoring}. */
public final class MonitoringDefaults {
  public static final String IMAGE = MonitoringSettings.IMAGE;
  public static final int PORT = MonitoringSettings.PORT;
  public static final String INTERVAL = MonitoringSettings.INTERVAL;

  private MonitoringDefaults() {}

  /** Returns the section with its defaults; unchanged if monitoring is disabled. */
  public static JsonObject applyDefaults(JsonObject monitoring) {
    if (!isEnabled(monitoring)) {
      return monitoring;
    }
    JsonObject completed = orElse(monitoring, "exporterImage", JsonValue.of(IMAGE));
    completed = orElse(completed, "port", JsonValue.of(PORT));
    JsonObject scraping = completed.map("serviceMonitor");
    return isEnabled(scraping)
        ? completed.with("serviceMonitor", orElse(scraping, "interval", JsonValue.of(INTERVAL)))
        : completed;
  }

  private static boolean isEnabled(JsonObject section) {
    return section.text("enabled").equals(Optional.of("true"));
  }

  private static JsonObject orElse(JsonObject map, String field, JsonValue defaultValue) {
    return map.get(field).filter(value -> !EffectiveSpec.isUnset(value)).isPresent()
        ? map
        : map.with(field, defaultValue);
  }
}
