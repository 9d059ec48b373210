package io.acko.domain.spec;

import io.acko.domain.json.ImmutableSortedMap;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import java.util.List;
import java.util.SortedMap;

/**
 * {@code spec.monitoring}, with the Go operator's defaults.
 *
 * @param isEnabled whether each pod runs the Prometheus exporter as a sidecar
 * @param resources the exporter's resource requirements, passed through
 * @param env the exporter's additional environment variables, passed through
 * @param metricLabels labels that the exporter adds to every metric
 */
public record MonitoringSettings(
    boolean isEnabled,
    String image,
    int port,
    JsonObject resources,
    JsonArray env,
    JsonObject metricLabels,
    ServiceMonitor serviceMonitor,
    PrometheusRule prometheusRule) {

  /**
   * The default exporter image of a new cluster. Changing this name would restart existing pods,
   * unless the change comes with a new version of the {@link ClusterDefaults}.
   */
  public static final String IMAGE = "docker.io/aerospike/aerospike-prometheus-exporter:1.34.0";

  /** The default exporter image of a cluster that release 0.1.0 created. It names no registry. */
  public static final String FIRST_IMAGE = "aerospike/aerospike-prometheus-exporter:1.34.0";

  /**
   * The Go operator's default exporter image, which applies if the effective spec names no image.
   * The hash that decides whether pods restart depends on this value.
   */
  public static final String ACKO_IMAGE = "aerospike/aerospike-prometheus-exporter:1.16.1";

  /** The default exporter port. */
  public static final int PORT = 9145;

  /** The default scrape interval. */
  public static final String INTERVAL = "30s";

  /**
   * The settings of the ServiceMonitor.
   *
   * @param interval the scrape interval in Prometheus syntax, passed through
   */
  public record ServiceMonitor(boolean enabled, String interval, SortedMap<String, String> labels) {

    public ServiceMonitor {
      labels = ImmutableSortedMap.copyOf(labels);
    }
  }

  /**
   * The settings of the PrometheusRule.
   *
   * @param customRules rule groups that replace the default alerts, passed through
   */
  public record PrometheusRule(
      boolean enabled, SortedMap<String, String> labels, List<JsonObject> customRules) {

    public PrometheusRule {
      labels = ImmutableSortedMap.copyOf(labels);
      customRules = List.copyOf(customRules);
    }
  }

  static MonitoringSettings read(JsonObject monitoring) {
    JsonObject monitor = monitoring.map("serviceMonitor");
    JsonObject rule = monitoring.map("prometheusRule");
    return new MonitoringSettings(
        monitoring.isTrue("enabled"),
        monitoring.nonEmptyText("exporterImage").orElse(ACKO_IMAGE),
        monitoring.integer("port").filter(port -> port > 0).orElse(PORT),
        monitoring.map("resources"),
        monitoring.list("env"),
        monitoring.map("metricLabels"),
        new ServiceMonitor(
            monitor.isTrue("enabled"),
            monitor.nonEmptyText("interval").orElse(INTERVAL),
            monitor.map("labels").texts()),
        new PrometheusRule(
            rule.isTrue("enabled"), rule.map("labels").texts(), rule.list("customRules").maps()));
  }

  /** Whether the cluster has a ServiceMonitor. */
  public boolean isScraped() {
    return isEnabled && serviceMonitor.enabled();
  }

  /** Whether the cluster has a PrometheusRule. */
  public boolean hasAlerts() {
    return isEnabled && prometheusRule.enabled();
  }
}
