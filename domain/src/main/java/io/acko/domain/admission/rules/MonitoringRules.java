package io.acko.domain.admission.rules;

import static io.acko.domain.admission.rules.FieldCheck.ifEntry;
import static io.acko.domain.admission.rules.FieldCheck.ifField;
import static io.acko.domain.admission.rules.FieldCheck.ifNotInRange;
import static io.acko.domain.admission.rules.FieldCheck.ifText;
import static io.acko.domain.admission.rules.FieldCheck.ifTrue;

import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonValue;
import io.acko.domain.spec.MonitoringDefaults;
import io.acko.domain.spec.MonitoringSettings;
import java.math.BigInteger;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The exporter and the Prometheus objects: of a cluster, of a template, and of overrides. */
final class MonitoringRules {
  private static final String MONITORING = "spec.monitoring.";
  private static final List<String> LISTENERS = List.of("service", "fabric", "heartbeat", "admin");

  static final List<ValidationRule> ALL =
      List.of(
          ValidationRule.refusing(
                  "monitoring-port-out-of-range",
                  MONITORING + "port",
                  "'{}' is no port",
                  "write 9145, or another number from 1 to 65535",
                  ifNotInRange(0, NetworkRules.MAX_PORT).in(MonitoringRules::enabled, "port"))
              .ofBothKinds(),
          ValidationRule.refusing(
              "monitoring-port-taken",
              MONITORING + "port",
              "{} is the server's port of {}, and both listen in one pod",
              "take another port, such as 9145",
              MonitoringRules::taken),
          ValidationRule.telling(
                  "exporter-image-unpinned",
                  MONITORING + "exporterImage",
                  "'{}' is another exporter whenever its tag moves",
                  "write a tag with the version, such as " + MonitoringDefaults.IMAGE,
                  ifText(MonitoringRules::moves).in(MonitoringRules::enabled, "exporterImage"))
              .ofBothKinds(),
          ValidationRule.refusing(
                  "metric-label-reserved",
                  MONITORING + "metricLabels.*",
                  "'{}' on '{}' has '=' or ',', which part labels from each other",
                  "leave both characters out of names and values",
                  ifEntry(MonitoringRules::isReserved).in(MonitoringRules::enabled, "metricLabels"))
              .ofBothKinds(),
          ValidationRule.refusing(
                  "metric-label-malformed",
                  MONITORING + "metricLabels.*",
                  "'{}' on '{}' breaks the line in which the exporter reads its labels",
                  "name it with letters, digits and '_', and leave line ends out of its value",
                  ifEntry(MonitoringRules::isMalformed)
                      .in(MonitoringRules::enabled, "metricLabels"))
              .ofBothKinds(),
          ValidationRule.refusing(
                  "alert-group-malformed",
                  MONITORING + "prometheusRule.customRules[*]",
                  "'{}' is no group of rules",
                  "write a map with name and rules",
                  ifField(group -> !isGroup(group))
                      .in(MonitoringRules::enabled, "prometheusRule.customRules[*]"))
              .ofBothKinds(),
          ValidationRule.refusing(
                  "scrape-interval-malformed",
                  MONITORING + "serviceMonitor.interval",
                  "'{}' is no length of time",
                  "write such as 30s or 1m",
                  ifText(KubernetesNameFormat.SCRAPE_INTERVAL::isBrokenBy)
                      .in(MonitoringRules::enabled, "serviceMonitor.interval"))
              .ofBothKinds(),
          ValidationRule.telling(
                  "service-monitor-without-exporter",
                  MONITORING + "serviceMonitor.enabled",
                  "is {} while monitoring is not enabled, so there is nothing to scrape",
                  "set monitoring.enabled, or remove it",
                  ifTrue().in(MonitoringRules::disabled, "serviceMonitor.enabled"))
              .ofBothKinds(),
          ValidationRule.telling(
                  "alerts-without-exporter",
                  MONITORING + "prometheusRule.enabled",
                  "is {} while monitoring is not enabled, so there are no metrics to judge",
                  "set monitoring.enabled, or remove it",
                  ifTrue().in(MonitoringRules::disabled, "prometheusRule.enabled"))
              .ofBothKinds());

  private MonitoringRules() {}

  private static Stream<SpecField> sections(ValidationInput subject) {
    return subject.specAndOverrides().map(spec -> spec.at("monitoring"));
  }

  private static Stream<SpecField> enabled(ValidationInput subject) {
    return sections(subject).filter(monitoring -> monitoring.at("enabled").isTrue());
  }

  private static Stream<SpecField> disabled(ValidationInput subject) {
    return sections(subject).filter(monitoring -> !monitoring.at("enabled").isTrue());
  }

  private static Stream<RuleMatch> taken(ValidationInput subject) {
    MonitoringSettings monitoring = subject.cluster().monitoring();
    return RackStorageLayout.of(subject)
        .filter(_ -> monitoring.isEnabled())
        .flatMap(store -> listener(store, monitoring.port()).stream())
        .distinct()
        .map(
            listener ->
                RuleMatch.of(MONITORING + "port", JsonValue.of(monitoring.port()), listener));
  }

  private static Optional<String> listener(RackStorageLayout store, int port) {
    return LISTENERS.stream()
        .filter(
            listener ->
                store
                    .network(listener)
                    .flatMap(one -> one.number("port").stream())
                    .anyMatch(number -> number.equals(BigInteger.valueOf(port))))
        .findFirst();
  }

  private static boolean moves(String image) {
    ImageReference reference = ImageReference.of(image);
    return !reference.hasDigest() && (reference.tag().isEmpty() || reference.isLatest());
  }

  private static boolean isMalformed(String name, String value) {
    return !isReserved(name, value)
        && (KubernetesNameFormat.METRIC_LABEL.isBrokenBy(name)
            || value.chars().anyMatch(Character::isISOControl));
  }

  private static boolean isReserved(String name, String value) {
    return (name + value).chars().anyMatch(c -> c == '=' || c == ',');
  }

  private static boolean isGroup(SpecField group) {
    return group.at("name").text().isPresent() && group.at("rules").value() instanceof JsonArray;
  }
}
