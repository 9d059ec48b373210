package io.acko.adapters.observability.metrics;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;

/**
 * What others need to watch the operator with: rules for Prometheus and a dashboard for Grafana.
 */
public final class MonitoringAssets {
  private MonitoringAssets() {}

  /**
   * The warnings as an object of the Prometheus operator, in YAML.
   *
   * @param name of the object, which its labels bear too
   * @param namespace that it is in
   */
  public static String alerts(String name, String namespace) {
    return text("alerts.yaml").replace("{{name}}", name).replace("{{namespace}}", namespace);
  }

  /** The dashboard as Grafana imports it, in JSON. */
  public static String dashboard() {
    return text("dashboard.json");
  }

  private static String text(String file) {
    try (InputStream stream = MonitoringAssets.class.getResourceAsStream(file)) {
      if (stream == null) {
        throw new IllegalStateException(file + " is not on the class path: build it");
      }
      return new String(stream.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException unreadable) {
      throw new UncheckedIOException("cannot read " + file, unreadable);
    }
  }
}
