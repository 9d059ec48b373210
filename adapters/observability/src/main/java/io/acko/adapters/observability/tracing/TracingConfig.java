package io.acko.adapters.observability.tracing;

import java.util.Map;
import java.util.stream.Stream;

/**
 * Whether somebody wants traces, by the variables that OpenTelemetry reads itself. It is asked
 * first, so that nothing of its library is loaded where nobody does.
 */
public final class TracingConfig {
  private TracingConfig() {}

  public static boolean isIn(Map<String, String> environment) {
    if (environment.getOrDefault("OTEL_SDK_DISABLED", "").equalsIgnoreCase("true")) {
      return false;
    }
    String exporter = environment.getOrDefault("OTEL_TRACES_EXPORTER", "");
    return exporter.isBlank()
        ? Stream.of("OTEL_EXPORTER_OTLP_ENDPOINT", "OTEL_EXPORTER_OTLP_TRACES_ENDPOINT")
            .anyMatch(environment::containsKey)
        : !exporter.equals("none");
  }
}
