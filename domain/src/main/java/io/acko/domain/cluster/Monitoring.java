package io.acko.domain.cluster;

import io.acko.domain.document.ListValue;
import io.acko.domain.document.MapValue;
import io.acko.domain.document.Table;
import java.util.List;
import java.util.SortedMap;

/**
 * {@code spec.monitoring}, with ACKO's defaults.
 *
 * @param isEnabled whether each pod runs the Prometheus exporter as a sidecar
 * @param resources the exporter's resource requirements, passed through
 * @param env the exporter's additional environment variables, passed through
 * @param metricLabels labels that the exporter adds to every metric
 */
public record Monitoring(
    boolean isEnabled,
    String image,
    int port,
    MapValue resources,
    ListValue env,
    MapValue metricLabels,
    ServiceMonitor serviceMonitor,
    PrometheusRule prometheusRule) {

  /** The default exporter image. Its tag is fixed, because a new default would restart pods. */
  public static final String IMAGE = "aerospike/aerospike-prometheus-exporter:1.16.1";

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
      labels = Table.copyOf(labels);
    }
  }

  /**
   * The settings of the PrometheusRule.
   *
   * @param customRules rule groups that replace the default alerts, passed through
   */
  public record PrometheusRule(
      boolean enabled, SortedMap<String, String> labels, List<MapValue> customRules) {

    public PrometheusRule {
      labels = Table.copyOf(labels);
      customRules = List.copyOf(customRules);
    }
  }

  static Monitoring read(MapValue monitoring) {
    MapValue monitor = monitoring.map("serviceMonitor");
    MapValue rule = monitoring.map("prometheusRule");
    return new Monitoring(
        monitoring.isTrue("enabled"),
        monitoring.nonEmptyText("exporterImage").orElse(IMAGE),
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
