package io.acko.domain.manifest;

import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.MonitoringSettings;
import io.acko.domain.spec.ObjectNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Builds the Prometheus exporter container. Its environment variables are those of the image's
 * entry point (aerospike-prometheus-exporter 1.x, docker-entrypoint.sh and ape.toml.template).
 *
 * <p>It has no readiness probe, so that a failing exporter does not remove the server from its
 * Service. It gets no credentials, because a Community Edition server has no users.
 */
final class ExporterSidecar {

  private ExporterSidecar() {}

  /**
   * The container.
   *
   * @param servicePort the server's port for clients
   */
  static JsonObject of(ClusterSpec spec, int servicePort) {
    MonitoringSettings monitoring = spec.monitoring();
    JsonObject request =
        JsonObject.build()
            .put("path", "/metrics")
            .put("port", monitoring.port())
            .put("scheme", "HTTP")
            .build();
    JsonObject probe =
        ManifestFragments.probe(30, 5, 3)
            .put("httpGet", request)
            .put("initialDelaySeconds", 30)
            .put("successThreshold", 1)
            .build();
    return ManifestFragments.container(ObjectNames.EXPORTER_CONTAINER, monitoring.image())
        .put("ports", JsonArray.of(ManifestFragments.containerPort("metrics", monitoring.port())))
        .put("env", environment(monitoring, servicePort))
        .put("livenessProbe", probe)
        .putUnlessEmpty("resources", monitoring.resources())
        .put("securityContext", DefaultSecurityContext.of(spec.pod(), JsonObject.EMPTY))
        .build();
  }

  /** The operator's variables, then the user's, which replace those of the same name. */
  private static JsonArray environment(MonitoringSettings monitoring, int servicePort) {
    Map<String, String> defaults = new TreeMap<>();
    defaults.put("AS_HOST", "127.0.0.1");
    defaults.put("AS_PORT", String.valueOf(servicePort));
    defaults.put("AGENT_BIND_PORT", String.valueOf(monitoring.port()));
    SortedMap<String, String> labels = monitoring.metricLabels().texts();
    if (!labels.isEmpty()) {
      defaults.put("METRIC_LABELS", toToml(labels));
    }
    List<JsonObject> user = monitoring.env().maps();
    user.forEach(variable -> variable.text("name").ifPresent(defaults::remove));
    List<JsonValue> all = new ArrayList<>();
    defaults.forEach(
        (name, value) -> all.add(JsonObject.of("name", name).with("value", JsonValue.of(value))));
    all.addAll(user);
    return JsonArray.of(all);
  }

  /** The content of a TOML inline table. */
  private static String toToml(SortedMap<String, String> labels) {
    return labels.entrySet().stream()
        .map(label -> label.getKey() + "=\"" + escape(label.getValue()) + '"')
        .collect(Collectors.joining(","));
  }

  /** Keeps a value from closing its quotes or referring to another environment variable. */
  private static String escape(String value) {
    return value.replace("\\", "\\\\").replace("\"", "\\\"").replace("$", "$$");
  }
}
