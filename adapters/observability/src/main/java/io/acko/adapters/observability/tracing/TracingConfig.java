package io.acko.adapters.observability.tracing;

import java.util.Map;
import java.util.stream.Stream;

/**
 * Checks whether OpenTelemetry's environment variables enable tracing, so that the SDK is loaded
 * only when it is needed.
 */
public final class TracingConfig {
  private TracingConfig() {}

  public static boolean isEnabled(Map<String, String> environment) {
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
