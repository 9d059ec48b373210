package io.acko.domain.manifest;

import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.status.Reason;
import java.util.Map;

/**
 * The default Prometheus alerts of a cluster. They have ACKO's seven names.
 *
 * <p>The exporter (1.x) names its metrics {@code aerospike_<context>_<statistic>}, and each
 * statistic used here exists in server 8.1. ACKO's usage alerts rely on statistics that {@code
 * data_used_pct} replaced in 7.0.
 */
final class DefaultAlertRules {

  /** Below the server's default stop-writes limit of 70 %. */
  private static final int USED_PERCENT = 60;

  private DefaultAlertRules() {}

  /** The rule group of a cluster. */
  static JsonObject group(ObjectNames names) {
    String cluster = names.cluster().name();
    String job =
        "job=\"%s\",namespace=\"%s\""
            .formatted(names.metricsService().name(), names.cluster().namespace());
    String size = "aerospike_node_stats_cluster_size{" + job + "}";
    JsonArray rules =
        JsonArray.of(
            alert(
                cluster,
                "AerospikeNodeDown",
                unlessPlanned(
                    names, "up{%1$s} == 0 or aerospike_node_up{%1$s} == 0".formatted(job)),
                "1m",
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
            // Compares with the due time, so it stays silent for a paused or idle cluster.
            alert(
                cluster,
                "AerospikeReconcileStale",
                "time() - "
                    + operatorMetric(names, "acko_next_reconcile_timestamp_seconds")
                    + " > 300",
                "5m",
                "warning",
                "The reconcile of cluster "
                    + cluster
                    + " is overdue. Check that the operator is running."),
            // A range, because the node of an exporter that is down may still be a member.
            alert(
                cluster,
                "AerospikeClusterSizeMismatch",
                "%1$s < scalar(count(%1$s)) or %1$s > scalar(count(up{%2$s}))".formatted(size, job),
                "5m",
                "warning",
                "Aerospike node {{ $labels.instance }} reports cluster size {{ $value }}, "
                    + "which differs from the number of pods."),
            alert(
                cluster,
                "AerospikeOperatorCircuitBreakerActive",
                operatorMetric(names, "acko_circuit_breaker_active") + " == 1",
                "5m",
                "critical",
                "The circuit breaker is open and reconciles are suspended. For the cause, "
                    + "run: kubectl describe asc "
                    + cluster));
    return JsonObject.of("name", cluster + ".rules").with("rules", rules);
  }

  private static JsonObject usageAlert(ObjectNames names, String name, String job, String engine) {
    return alert(
        names.cluster().name(),
        name,
        unlessPlanned(
            names,
            "aerospike_namespace_data_used_pct{%s,storage_engine=\"%s\"} > %s"
                .formatted(job, engine, USED_PERCENT)),
        "5m",
        "warning",
        "Namespace {{ $labels.ns }} on {{ $labels.instance }} is {{ $value }}% full. "
            + "By default, writes stop at 70%.");
  }

  /** A pod is down, and the others hold its share, in every planned restart. */
  private static String unlessPlanned(ObjectNames names, String expression) {
    return "(%s) unless on () (%s and acko_cluster_problem{reason=\"%s\"})"
        .formatted(
            expression,
            operatorMetric(names, "acko_cluster_problem"),
            Reason.PLANNED_CHANGE.text());
  }

  /** Matches both label names: Prometheus renames {@code namespace} unless it honors labels. */
  private static String operatorMetric(ObjectNames names, String metric) {
    return """
    (%1$s{name="%2$s",exported_namespace="%3$s"} or \
    %1$s{name="%2$s",namespace="%3$s",exported_namespace=""})\
    """
        .formatted(metric, names.cluster().name(), names.cluster().namespace());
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
        .put("annotations", JsonObject.of("description", description))
        .build();
  }
}
