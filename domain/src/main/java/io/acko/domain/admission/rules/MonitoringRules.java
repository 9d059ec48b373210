package io.acko.domain.admission.rules;

import static io.acko.domain.admission.rules.FieldCheck.ifEntry;
import static io.acko.domain.admission.rules.FieldCheck.ifField;
import static io.acko.domain.admission.rules.FieldCheck.ifText;
import static io.acko.domain.admission.rules.FieldCheck.ifTrue;

import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonValue;
import io.acko.domain.spec.MonitoringSettings;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Validates the exporter and the Prometheus objects of a cluster, a template or template overrides.
 */
final class MonitoringRules {
  private static final String MONITORING = "spec.monitoring.";
  private static final List<String> LISTENERS = List.of("service", "fabric", "heartbeat", "admin");

  /**
   * The labels that the exporter sets (1.16.1 to 1.34.0). If the user also sets one of the first
   * four labels, every scrape fails or crashes the exporter. If the user sets any other label in
   * this list, the exporter drops the metrics that already have the label.
   */
  private static final Set<String> EXPORTER_LABELS =
      Set.of(
          "cluster_name",
          "service",
          "build",
          "node_id",
          "ns",
          "set",
          "le",
          "dc",
          "index",
          "sindex",
          "storage_engine",
          "user",
          "device",
          "device_index",
          "file",
          "file_index",
          "stripe",
          "stripe_index",
          "client_library_version",
          "client_app_id");

  static final List<ValidationRule> ALL =
      List.of(
          ValidationRule.error(
              "monitoring-port-taken",
              MONITORING + "port",
              "{} is already used by the Aerospike {} port in the same pod",
              "use a different port, such as 9145",
              MonitoringRules::taken),
          ValidationRule.warning(
                  "exporter-image-unpinned",
                  MONITORING + "exporterImage",
                  "'{}' is not pinned, so pods may run different exporter versions",
                  "use a version tag, such as " + MonitoringSettings.IMAGE,
                  ifText(MonitoringRules::isUnpinned).in(MonitoringRules::enabled, "exporterImage"))
              .forClustersAndTemplates(),
          ValidationRule.warning(
              "exporter-image-old",
              MONITORING + "exporterImage",
              "'{}', the default of ACKO, predates Aerospike 8",
              "set it to " + MonitoringSettings.IMAGE + ", which restarts the pods",
              input -> usesImage(input, MonitoringSettings.ACKO_IMAGE)),
          ValidationRule.warning(
              "exporter-registry-missing",
              MONITORING + "exporterImage",
              "'{}' names no registry, so CRI-O can refuse to pull it",
              "set it to " + MonitoringSettings.IMAGE + ", which restarts the pods",
              input ->
                  input.names().defaults().namesRegistries()
                      ? Stream.empty()
                      : usesImage(input, MonitoringSettings.FIRST_IMAGE)),
          ValidationRule.error(
                  "metric-label-reserved",
                  MONITORING + "metricLabels.*",
                  "value '{}' or name '{}' contains '=' or ',', which the exporter uses as "
                      + "separators",
                  "remove these characters",
                  ifEntry(MonitoringRules::isReserved).in(MonitoringRules::enabled, "metricLabels"))
              .forClustersAndTemplates(),
          ValidationRule.errorUnlessRunning(
                  "metric-label-taken",
                  MONITORING + "metricLabels.*",
                  "cannot be set to '{}', because the exporter or Prometheus reserves the label '{}'",
                  "use another name, such as app or team, that does not start with '__'",
                  ifEntry((name, _) -> EXPORTER_LABELS.contains(name) || name.startsWith("__"))
                      .in(MonitoringRules::enabled, "metricLabels"))
              .forClustersAndTemplates(),
          ValidationRule.errorUnlessRunning(
                  "metric-label-malformed",
                  MONITORING + "metricLabels.*",
                  "value '{}' or name '{}' is not valid for a metric label",
                  "use only letters, digits and '_' in the name, and no line breaks in the value",
                  ifEntry(MonitoringRules::isMalformed)
                      .in(MonitoringRules::enabled, "metricLabels"))
              .forClustersAndTemplates(),
          ValidationRule.error(
                  "alert-group-malformed",
                  MONITORING + "prometheusRule.customRules[*]",
                  "'{}' is not a valid Prometheus rule group",
                  "use a map with the keys name and rules",
                  ifField(group -> !isGroup(group))
                      .in(MonitoringRules::enabled, "prometheusRule.customRules[*]"))
              .forClustersAndTemplates(),
          ValidationRule.error(
                  "scrape-interval-malformed",
                  MONITORING + "serviceMonitor.interval",
                  "'{}' is not a valid duration",
                  "use a value such as 30s or 1m",
                  ifText(KubernetesNameFormat.SCRAPE_INTERVAL::rejects)
                      .in(MonitoringRules::enabled, "serviceMonitor.interval"))
              .forClustersAndTemplates(),
          ValidationRule.warning(
                  "service-monitor-without-exporter",
                  MONITORING + "serviceMonitor.enabled",
                  "is {}, but monitoring is disabled, so there is nothing to scrape",
                  "set monitoring.enabled: true, or remove this field",
                  ifTrue().in(MonitoringRules::disabled, "serviceMonitor.enabled"))
              .forClustersAndTemplates(),
          ValidationRule.warning(
                  "alerts-without-exporter",
                  MONITORING + "prometheusRule.enabled",
                  "is {}, but monitoring is disabled, so there are no metrics to alert on",
                  "set monitoring.enabled: true, or remove this field",
                  ifTrue().in(MonitoringRules::disabled, "prometheusRule.enabled"))
              .forClustersAndTemplates());

  private MonitoringRules() {}

  private static Stream<SpecField> sections(ValidationInput input) {
    return input.specAndOverrides().map(spec -> spec.at("monitoring"));
  }

  private static Stream<SpecField> enabled(ValidationInput input) {
    return sections(input).filter(monitoring -> monitoring.at("enabled").isTrue());
  }

  private static Stream<SpecField> disabled(ValidationInput input) {
    return sections(input).filter(monitoring -> !monitoring.at("enabled").isTrue());
  }

  private static Stream<RuleMatch> taken(ValidationInput input) {
    MonitoringSettings monitoring = input.cluster().monitoring();
    if (!monitoring.isEnabled()) {
      return Stream.empty();
    }
    return RackStorageLayout.of(input)
        .flatMap(layout -> listener(layout, monitoring.port()).stream())
        .distinct()
        .map(
            listener ->
                RuleMatch.of(MONITORING + "port", JsonValue.of(monitoring.port()), listener));
  }

  private static Optional<String> listener(RackStorageLayout layout, int port) {
    return LISTENERS.stream()
        .filter(
            listener ->
                layout
                    .network(listener)
                    .flatMap(one -> one.number("port").stream())
                    .anyMatch(number -> number.equals(BigInteger.valueOf(port))))
        .findFirst();
  }

  private static Stream<RuleMatch> usesImage(ValidationInput input, String image) {
    MonitoringSettings monitoring = input.cluster().monitoring();
    return monitoring.isEnabled() && monitoring.image().equals(image)
        ? Stream.of(RuleMatch.of(MONITORING + "exporterImage", JsonValue.of(monitoring.image())))
        : Stream.empty();
  }

  private static boolean isUnpinned(String image) {
    ImageReference reference = ImageReference.of(image);
    return !reference.hasDigest() && (reference.tag().isEmpty() || reference.isLatest());
  }

  private static boolean isMalformed(String name, String value) {
    return !isReserved(name, value)
        && (KubernetesNameFormat.METRIC_LABEL.rejects(name)
            || value.chars().anyMatch(Character::isISOControl));
  }

  private static boolean isReserved(String name, String value) {
    return (name + value).chars().anyMatch(c -> c == '=' || c == ',');
  }

  private static boolean isGroup(SpecField group) {
    return group.at("name").text().isPresent() && group.at("rules").value() instanceof JsonArray;
  }
}
