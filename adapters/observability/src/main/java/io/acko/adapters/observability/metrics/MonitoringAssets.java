package io.acko.adapters.observability.metrics;

import io.acko.domain.status.AlertRunbooks;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/** The operator's Prometheus alerts and Grafana dashboard. */
public final class MonitoringAssets {
  private MonitoringAssets() {}

  /** Returns the alerts as a PrometheusRule in YAML, with the given name and namespace. */
  public static String alerts(String name, String namespace) {
    return text("alerts.yaml")
        .replace("{{name}}", name)
        .replace("{{namespace}}", namespace)
        .replace("{{runbooks}}", AlertRunbooks.PAGE);
  }

  /** Returns the Grafana dashboard as JSON. */
  public static String dashboard() {
    return text("dashboard.json");
  }

  private static String text(String file) {
    try (InputStream stream = MonitoringAssets.class.getResourceAsStream(file)) {
      if (stream == null) {
        throw new IllegalStateException(file + " is not on the class path");
      }
      return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read " + file, e);
    }
  }
}
