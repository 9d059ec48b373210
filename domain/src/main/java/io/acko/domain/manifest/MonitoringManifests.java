package io.acko.domain.manifest;

import static io.acko.domain.manifest.ManifestFragments.owned;

import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.plan.Manifest;
import io.acko.domain.spec.CustomMetadata;
import io.acko.domain.spec.MonitoringSettings;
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
        JsonObject.build()
            .put("type", "ClusterIP")
            .put("selector", JsonObject.ofTexts(owner.names().selector()))
            .put("ports", JsonArray.of(ManifestFragments.servicePort(PORT_NAME, port, port))));
  }

  /** The ServiceMonitor that selects the metrics Service. */
  public static Manifest serviceMonitor(ClusterResource owner) {
    MonitoringSettings.ServiceMonitor monitor = owner.spec().monitoring().serviceMonitor();
    JsonObject endpoint =
        JsonObject.build()
            .put("port", PORT_NAME)
            .put("path", "/metrics")
            .put("interval", monitor.interval())
            .build();
    JsonArray namespaces = ManifestFragments.strings(owner.key().namespace());
    return owned(
        owner,
        owner.names().serviceMonitor(),
        new CustomMetadata(monitor.labels(), JsonObject.EMPTY),
        JsonObject.build()
            .put("selector", ManifestFragments.podSelector(owner.names()))
            .put("namespaceSelector", JsonObject.of("matchNames", namespaces))
            .put("endpoints", JsonArray.of(endpoint)));
  }

  /** The PrometheusRule with the user's rule groups, or with the default alerts. */
  public static Manifest prometheusRule(ClusterResource owner) {
    MonitoringSettings.PrometheusRule rule = owner.spec().monitoring().prometheusRule();
    List<JsonObject> groups =
        rule.customRules().isEmpty()
            ? List.of(DefaultAlertRules.group(owner.names()))
            : rule.customRules();
    return owned(
        owner,
        owner.names().prometheusRule(),
        new CustomMetadata(rule.labels(), JsonObject.EMPTY),
        JsonObject.build().put("groups", JsonArray.of(groups)));
  }
}
