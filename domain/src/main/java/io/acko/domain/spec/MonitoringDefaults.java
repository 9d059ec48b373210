package io.acko.domain.spec;

import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import java.util.Optional;

/** What enabled monitoring is where it is not told; the peer's values. */
public final class MonitoringDefaults {
  public static final String IMAGE = MonitoringSettings.IMAGE;
  public static final int PORT = MonitoringSettings.PORT;
  public static final String INTERVAL = MonitoringSettings.INTERVAL;

  private MonitoringDefaults() {}

  /** Monitoring with everything it needs; as it is if it is not enabled. */
  public static JsonObject complete(JsonObject monitoring) {
    if (!isEnabled(monitoring)) {
      return monitoring;
    }
    JsonObject whole = orElse(monitoring, "exporterImage", JsonValue.of(IMAGE));
    whole = orElse(whole, "port", JsonValue.of(PORT));
    JsonObject scraping = whole.map("serviceMonitor");
    return isEnabled(scraping)
        ? whole.with("serviceMonitor", orElse(scraping, "interval", JsonValue.of(INTERVAL)))
        : whole;
  }

  private static boolean isEnabled(JsonObject section) {
    return section.text("enabled").equals(Optional.of("true"));
  }

  private static JsonObject orElse(JsonObject map, String field, JsonValue otherwise) {
    return map.get(field).filter(value -> !EffectiveSpec.isNone(value)).isPresent()
        ? map
        : map.with(field, otherwise);
  }
}
