package io.acko.domain.manifest;

import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.status.AlertRunbooks;
import io.acko.domain.status.Reason;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The default Prometheus alerts of a cluster. They have the same names as in the Go operator. The
 * alerts that use the exporter's metrics also fire while the operator is stopped.
 *
 * <p>The exporter (1.x) names its metrics {@code aerospike_<context>_<statistic>}, and each
 * statistic used here exists in server 8.1. The usage alerts differ from those of the Go operator,
 * which rely on statistics that server 7.0 replaced with {@code data_used_pct}.
 */
final class DefaultAlertRules {

  /** The percentage of {@code stop-writes-used-pct} above which a usage alert fires. */
  private static final int PERCENT_OF_LIMIT = 85;

  private DefaultAlertRules() {}

  /** The rule group of a cluster. */
  static JsonObject group(ObjectNames names) {
    String cluster = names.cluster().name();
    String job =
        "job=\"%s\",namespace=\"%s\""
            .formatted(names.metricsService().name(), names.cluster().namespace());
    JsonArray rules =
        JsonArray.of(
            alert(
                cluster,
                "AerospikeNodeDown",
                unlessPlanned(
                    names,
                    "up{%1$s} unless on (instance) aerospike_node_up{%1$s} == 1".formatted(job)),
                // The delay is longer than a failover of the operator, during which no metric shows
                // that a change is planned.
                "2m",
                "critical",
                "Aerospike node {{ $labels.instance }} of cluster "
                    + cluster
                    + " or its exporter is not responding."),
            alert(
                cluster,
                "AerospikeNamespaceStopWrites",
                "aerospike_namespace_stop_writes{" + job + "} == 1",
                "0m",
                "critical",
                "Namespace {{ $labels.ns }} on {{ $labels.instance }} is in stop-writes and "
                    + "rejects writes."),
            usageAlert(names, "AerospikeHighDiskUsage", job, "device"),
            usageAlert(names, "AerospikeHighMemoryUsage", job, "memory"),
            alert(
                cluster,
                "AerospikeClusterSizeMismatch",
                sizeMismatch(names, job),
                "5m",
                "critical",
                "Aerospike node {{ $labels.instance }} reports cluster size {{ $value }}, "
                    + "so the cluster is split or has a foreign node."),
            alert(
                cluster,
                "AerospikeOperatorCircuitBreakerActive",
                breakerIsOpen(names),
                "5m",
                "critical",
                "The circuit breaker is open and reconciles are suspended. For the cause, "
                    + "run: kubectl describe asc %s -n %s"
                        .formatted(cluster, names.cluster().namespace())));
    return JsonObject.of("name", cluster + ".rules").with("rules", rules);
  }

  /**
   * Returns the expression for a wrong cluster size. It accepts any size between the number of
   * reporting exporters and the number of all exporters, because an Aerospike node may be a member
   * while its exporter is down.
   *
   * <p>A size that is too small is ignored during a resume from hibernation. Each server then
   * reports 0 until the slowest has loaded its records.
   */
  private static String sizeMismatch(ObjectNames names, String job) {
    String size = "aerospike_node_stats_cluster_size{" + job + "}";
    String tooSmall = "%1$s < scalar(count(%1$s))".formatted(size);
    return "(%s) or %s > scalar(count(up{%s}))"
        .formatted(unlessProblem(names, tooSmall, Reason.RESUMING), size, job);
  }

  /**
   * Builds the alert for storage that is close to {@code stop-writes-used-pct}. It never fires if
   * that limit is 0, which means disabled.
   */
  private static JsonObject usageAlert(ObjectNames names, String name, String job, String engine) {
    String expression =
        """
        aerospike_namespace_data_used_pct{%1$s,storage_engine="%2$s"} > \
        (aerospike_namespace_storage_engine_stop_writes_used_pct{%1$s} > 0) * %3$s / 100\
        """
            .formatted(job, engine, PERCENT_OF_LIMIT);
    return alert(
        names.cluster().name(),
        name,
        unlessPlanned(names, expression),
        "5m",
        "warning",
        "Namespace {{ $labels.ns }} on {{ $labels.instance }} is {{ $value }}% full, "
            + "which is close to stop-writes-used-pct.");
  }

  /**
   * Silences an alert during planned changes. Pods are then expected to be down, and the other pods
   * use more storage because they take over the records.
   */
  private static String unlessPlanned(ObjectNames names, String expression) {
    return unlessProblem(
        names, expression, Reason.PLANNED_CHANGE, Reason.HIBERNATING, Reason.RESUMING);
  }

  private static String unlessProblem(ObjectNames names, String expression, Reason... problems) {
    String reasons = Stream.of(problems).map(Reason::text).collect(Collectors.joining("|"));
    return "(%s) unless on () %s"
        .formatted(
            expression, ofCluster(names, "acko_cluster_problem", "reason=~\"" + reasons + "\""));
  }

  /**
   * Returns the expression for an open circuit breaker. It is silent if the operator's own alert
   * already reports the same breaker.
   */
  private static String breakerIsOpen(ObjectNames names) {
    return "%s == 1 unless on () %s"
        .formatted(
            ofCluster(names, "acko_circuit_breaker_active"),
            ofCluster(names, "ALERTS", "alertname=\"AerospikeCircuitBreakerOpen\""));
  }

  /**
   * Selects an operator metric for one cluster. It matches both {@code namespace} and {@code
   * exported_namespace}, because Prometheus renames the label unless {@code honorLabels} is set.
   */
  private static String ofCluster(ObjectNames names, String metric, String... matchers) {
    String common =
        Stream.concat(Stream.of(matchers), Stream.of("name=\"" + names.cluster().name() + "\""))
            .collect(Collectors.joining(","));
    return """
    (%1$s{%2$s,exported_namespace="%3$s"} or \
    %1$s{%2$s,namespace="%3$s",exported_namespace=""})\
    """
        .formatted(metric, common, names.cluster().namespace());
  }

  private static JsonObject alert(
      String cluster,
      String name,
      String expression,
      String pendingFor,
      String severity,
      String description) {
    return JsonObject.build()
        .put("alert", name)
        .put("expr", expression)
        .put("for", pendingFor)
        .put("labels", JsonObject.ofTexts(Map.of("severity", severity, "cluster", cluster)))
        .put(
            "annotations",
            JsonObject.ofTexts(
                Map.of("description", description, "runbook_url", AlertRunbooks.url(name))))
        .build();
  }
}
