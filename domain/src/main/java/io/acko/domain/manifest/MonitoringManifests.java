package io.acko.domain.manifest;

import static io.acko.domain.manifest.Fragments.owned;

import io.acko.domain.cluster.CustomMetadata;
import io.acko.domain.cluster.Monitoring;
import io.acko.domain.decision.Manifest;
import io.acko.domain.document.ListValue;
import io.acko.domain.document.MapValue;
import io.acko.domain.observation.ClusterResource;
import java.util.List;

/** Builds the metrics Service and the objects for the Prometheus operator. */
public final class MonitoringManifests {

  private static final String PORT_NAME = "metrics";

  private MonitoringManifests() {}

  /** The Service through which Prometheus finds the exporters. */
  public static Manifest service(ClusterResource owner) {
    int port = owner.spec().monitoring().port();
    return owned(
        owner,
        owner.names().metricsService(),
        CustomMetadata.NONE,
        MapValue.build()
            .put("type", "ClusterIP")
            .put("selector", MapValue.ofTexts(owner.names().selector()))
            .put("ports", ListValue.of(Fragments.servicePort(PORT_NAME, port, port))));
  }

  /** The ServiceMonitor that selects the metrics Service. */
  public static Manifest serviceMonitor(ClusterResource owner) {
    Monitoring.ServiceMonitor monitor = owner.spec().monitoring().serviceMonitor();
    MapValue endpoint =
        MapValue.build()
            .put("port", PORT_NAME)
            .put("path", "/metrics")
            .put("interval", monitor.interval())
            .build();
    ListValue namespaces = Fragments.strings(owner.key().namespace());
    return owned(
        owner,
        owner.names().serviceMonitor(),
        new CustomMetadata(monitor.labels(), MapValue.EMPTY),
        MapValue.build()
            .put("selector", Fragments.podSelector(owner.names()))
            .put("namespaceSelector", MapValue.of("matchNames", namespaces))
            .put("endpoints", ListValue.of(endpoint)));
  }

  /** The PrometheusRule with the user's rule groups, or with the default alerts. */
  public static Manifest prometheusRule(ClusterResource owner) {
    Monitoring.PrometheusRule rule = owner.spec().monitoring().prometheusRule();
    List<MapValue> groups =
        rule.customRules().isEmpty()
            ? List.of(DefaultAlertRules.group(owner.names()))
            : rule.customRules();
    return owned(
        owner,
        owner.names().prometheusRule(),
        new CustomMetadata(rule.labels(), MapValue.EMPTY),
        MapValue.build().put("groups", ListValue.of(groups)));
  }
}
