package io.acko.domain.manifest;

import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonObjectBuilder;
import io.acko.domain.json.JsonValue;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.MonitoringSettings;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.state.topology.PodProfile;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Builds the Prometheus exporter container. Its environment variables are defined by the image's
 * entry point (aerospike-prometheus-exporter 1.x, docker-entrypoint.sh and ape.toml.template).
 *
 * <p>The container has no readiness probe, so that a failing exporter does not remove the server
 * from its Service. It gets no credentials, because a Community Edition server has no users.
 */
final class ExporterSidecar {
  /** The variable with the address on which the exporter listens. */
  static final String BIND_HOST = "AGENT_BIND_HOST";

  private static final List<String> EVERY_ADDRESS = List.of("", "0.0.0.0", "[::]");

  private static final JsonObject DEFAULT_RESOURCES =
      JsonObject.build().put("cpu", "200m").put("memory", "256Mi").build();

  private ExporterSidecar() {}

  /**
   * The container.
   *
   * @param servicePort the server's port for clients
   */
  static JsonObject of(ClusterSpec spec, int servicePort, DefaultSecurityContext security) {
    MonitoringSettings monitoring = spec.monitoring();
    // The probe only opens a connection. A request for /metrics would wait for the server, so under
    // load all exporters would restart at once.
    JsonObject socket = JsonObject.build().put("port", monitoring.port()).build();
    JsonObject probe =
        ManifestFragments.probe(30, 5, 3)
            .put("tcpSocket", socket)
            .put("initialDelaySeconds", 30)
            .put("successThreshold", 1)
            .build();
    return ManifestFragments.container(ObjectNames.EXPORTER_CONTAINER, monitoring.image())
        .put("ports", JsonArray.of(ManifestFragments.containerPort("metrics", monitoring.port())))
        .put("env", environment(monitoring, servicePort))
        .putUnlessEmpty("livenessProbe", listensOnItsPort(monitoring) ? probe : JsonObject.EMPTY)
        .putUnlessEmpty("resources", resources(spec, security.profile()))
        .putUnlessEmpty("securityContext", security.ofContainer(spec.pod(), JsonObject.EMPTY))
        .build();
  }

  /**
   * Returns whether the exporter is known to listen on {@code spec.monitoring.port} of every
   * address. The user's variables can move the listener or switch it off. A probe would then kill
   * the exporters of all pods, again and again, and the pods would not be ready.
   */
  static boolean listensOnItsPort(MonitoringSettings monitoring) {
    for (JsonObject variable : monitoring.env().maps()) {
      List<String> harmless =
          switch (variable.text("name").orElse("")) {
            case "AGENT_BIND_PORT" -> List.of(String.valueOf(monitoring.port()));
            case BIND_HOST -> EVERY_ADDRESS;
            case "AGENT_PROMETHEUS" -> List.of("", "true");
            default -> List.of();
          };
      if (!harmless.isEmpty()
          && (variable.has("valueFrom") || !harmless.contains(variable.text("value").orElse("")))) {
        return false;
      }
    }
    return true;
  }

  /** Returns whether the variable may make the exporter listen on every address of the pod. */
  static boolean bindsEveryAddress(JsonObject variable) {
    return variable.has("name", BIND_HOST)
        && EVERY_ADDRESS.contains(variable.text("value").orElse(""));
  }

  /**
   * Returns the exporter's resources. If the user sets no resources, the exporter gets a default
   * for each request and limit that the server has. The pod then passes the same ResourceQuota and
   * keeps its QoS class. A pod of a cluster that the Go operator created (the legacy profile) gets
   * no defaults, because it might no longer fit on its Kubernetes node.
   */
  private static JsonObject resources(ClusterSpec spec, PodProfile profile) {
    if (!spec.monitoring().resources().isEmpty() || profile == PodProfile.LEGACY) {
      return spec.monitoring().resources();
    }
    JsonObjectBuilder resources = JsonObject.build();
    for (String bound : List.of("requests", "limits")) {
      JsonObjectBuilder amounts = JsonObject.build();
      for (String name : spec.pod().serverResources().map(bound).entries().keySet()) {
        amounts.put(name, DEFAULT_RESOURCES.get(name));
      }
      resources.putUnlessEmpty(bound, amounts.build());
    }
    return resources.build();
  }

  /**
   * Returns the operator's variables, followed by the user's variables. If both have the same name,
   * only the user's variable is kept.
   */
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
    defaults.forEach((name, value) -> all.add(ManifestFragments.env(name, value)));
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
