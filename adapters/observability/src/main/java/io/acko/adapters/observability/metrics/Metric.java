package io.acko.adapters.observability.metrics;

import java.util.List;
import java.util.stream.Stream;

/**
 * The names, labels and help texts of all operator metrics, except the JVM's.
 *
 * <p>Per-cluster series are removed with their cluster, and all other labels have a fixed set of
 * values. To bound cardinality, counters by failure reason or cause have no cluster labels.
 */
enum Metric {
  PHASE(
      Kind.GAUGE,
      "acko_cluster_phase",
      "Cluster phase: 0 unknown, 1 InProgress, 2 Completed, 3 Error, 4 ScalingUp, 5"
          + " ScalingDown, 6 WaitingForMigration, 7 RollingRestart, 9 Paused, 10 "
          + "Deleting, 11 BackoffActive, 12 ConfigDegraded, 13 Hibernated"),
  READY_PODS(Kind.GAUGE, "acko_cluster_ready_pods", "Number of ready pods"),
  AEROSPIKE_CLUSTER_SIZE(
      Kind.GAUGE,
      "acko_cluster_as_size",
      "Cluster size reported by the Aerospike nodes; 0 if they disagree or do not " + "respond"),
  MIGRATING(
      Kind.GAUGE, "acko_cluster_migrating_partitions", "Number of partitions left to migrate"),
  STATUS_CHANGED(
      Kind.GAUGE,
      "acko_last_reconcile_timestamp_seconds",
      "Unix time of the last reconcile that changed the status"),
  DURATION(Kind.HISTOGRAM, "acko_reconcile_duration_seconds", "Duration of reconciles"),
  WARM_RESTARTS(
      Kind.COUNTER,
      "acko_warm_restarts_total",
      "Always 0, because Community Edition has no warm restart"),
  COLD_RESTARTS(
      Kind.COUNTER,
      "acko_cold_restarts_total",
      "Number of pods that the operator deleted or evicted to restart them"),
  DYNAMIC_CONFIG_UPDATES(
      Kind.COUNTER,
      "acko_dynamic_config_updates_total",
      "Number of verified dynamic configuration updates, counted per pod"),

  STEP_ERRORS(
      Kind.COUNTER,
      "acko_reconcile_errors_total",
      "Number of failed reconciles by failed part: Service, ConfigMap, StatefulSet,"
          + " PDB, Restart, Monitoring, NetworkPolicy, Status, Operations, Other",
      "reason"),
  DEFERRALS(
      Kind.COUNTER,
      "acko_scaledown_deferrals_total",
      "Number of reconciles in which a scale-down had to wait"),
  BREAKER_ACTIVE(
      Kind.GAUGE,
      "acko_circuit_breaker_active",
      "1 if the circuit breaker is open or half-open, otherwise 0"),

  BREAKER_STATE(
      Kind.GAUGE,
      "acko_circuit_breaker_state",
      "Circuit breaker state: 0 closed, 1 half-open, 2 open"),
  BREAKER_TRANSITIONS(
      Kind.COUNTER,
      Scope.OPERATOR,
      "acko_circuit_breaker_transitions_total",
      "Number of circuit breaker state transitions",
      "from",
      "to",
      "cause"),
  FAILURES(
      Kind.COUNTER,
      Scope.OPERATOR,
      "acko_reconcile_failures_total",
      "Number of failed reconciles by failure kind and reason",
      "kind",
      "reason"),
  RECONCILES(
      Kind.COUNTER,
      "acko_reconcile_total",
      "Number of reconciles by outcome: noop, changed, conflict, failed",
      "outcome"),
  LAST_RECONCILE_ATTEMPT(
      Kind.GAUGE,
      "acko_last_reconcile_attempt_timestamp_seconds",
      "Unix time of the last reconcile, whatever its outcome"),
  NEXT_RECONCILE(
      Kind.GAUGE,
      "acko_next_reconcile_timestamp_seconds",
      "Unix time of the next scheduled reconcile; absent if none is scheduled"),
  PAUSED_DURATION(
      Kind.HISTOGRAM,
      "acko_cluster_paused_duration_seconds",
      "Duration of each pause, recorded when reconciliation resumes"),
  PAUSED_SINCE(
      Kind.GAUGE,
      "acko_cluster_paused_timestamp_seconds",
      "Unix time at which reconciliation was paused; 0 if it is not paused"),
  DESIRED_PODS(Kind.GAUGE, "acko_cluster_desired_pods", "Number of desired pods"),
  CONDITION(
      Kind.GAUGE,
      "acko_cluster_condition",
      "Status of each condition: 1 True, 0 False, -1 Unknown",
      "type"),
  PROBLEM(
      Kind.GAUGE,
      "acko_cluster_problem",
      "1 for each reason in status.problems",
      "reason",
      "severity"),
  SERVER(
      Kind.GAUGE,
      "acko_cluster_server",
      "1 for each pod, with its Kubernetes node and the version of its server",
      "aerospike_pod",
      "kubernetes_node",
      "version"),
  NAMESPACE_RECORDS(
      Kind.GAUGE,
      "acko_namespace_records",
      "Records of an Aerospike namespace without their replicas, as in the status",
      "aerospike_namespace"),
  NAMESPACE_MIGRATING(
      Kind.GAUGE,
      "acko_namespace_migrating_partitions",
      "Partitions of an Aerospike namespace that the nodes have left to send or receive",
      "aerospike_namespace"),
  NAMESPACE_USED(
      Kind.GAUGE,
      "acko_namespace_used_ratio",
      "Used fraction (0 to 1) of an Aerospike namespace's storage on its fullest "
          + "node, in steps of 0.05",
      "aerospike_namespace"),
  NAMESPACE_LIMIT(
      Kind.GAUGE,
      "acko_namespace_limit_ratio",
      "Used fraction (0 to 1) of an Aerospike namespace's storage at which writes " + "stop",
      "aerospike_namespace"),
  LAST_BACKUP(
      Kind.GAUGE,
      "acko_last_backup_timestamp_seconds",
      "Unix time at which the newest completed backup started; absent if there is none"),
  BACKUP_DEADLINE(
      Kind.GAUGE,
      Scope.SCHEDULE,
      "acko_backup_schedule_deadline_timestamp_seconds",
      "Unix time by which a schedule must complete a backup: the first scheduled time after its"
          + " last completed backup, plus job.activeDeadlineSeconds; absent while it is suspended",
      "schedule"),
  BACKUP_SCHEDULE_READY(
      Kind.GAUGE,
      Scope.SCHEDULE,
      "acko_backup_schedule_ready",
      "0 if the Ready condition of a schedule is False, otherwise 1; absent while it is suspended",
      "schedule"),
  QUEUE_CLUSTERS(Kind.GAUGE, Scope.OPERATOR, "acko_queue_clusters", "Number of managed clusters"),
  QUEUE_RUNNING(Kind.GAUGE, Scope.OPERATOR, "acko_queue_running", "Number of running reconciles"),
  QUEUE_OVERDUE(
      Kind.GAUGE,
      Scope.OPERATOR,
      "acko_queue_overdue_seconds",
      "Longest time that a due reconcile has been waiting to start; 0 if none is waiting"),
  LEADER(Kind.GAUGE, Scope.OPERATOR, "acko_leader", "1 if this replica is the leader, otherwise 0"),
  WATCH_AGE(
      Kind.GAUGE,
      Scope.OPERATOR,
      "acko_watch_age_seconds",
      "Time since an event, bookmark or list last confirmed that the informer cache"
          + " is current",
      "kind"),
  UNREADABLE_OBJECT(
      Kind.GAUGE,
      Scope.OPERATOR,
      "acko_unreadable_object",
      "1 for each watched object that is too large or malformed to be read completely",
      "kind",
      "namespace",
      "name"),
  CERTIFICATE_EXPIRY(
      Kind.GAUGE,
      Scope.OPERATOR,
      "acko_webhook_certificate_expiry_timestamp_seconds",
      "Unix time at which a webhook certificate expires",
      "certificate"),
  CERTIFICATE_LIFETIME(
      Kind.GAUGE,
      Scope.OPERATOR,
      "acko_webhook_certificate_lifetime_seconds",
      "Total validity period of a webhook certificate",
      "certificate"),
  API_REQUESTS(
      Kind.COUNTER,
      Scope.OPERATOR,
      "acko_api_requests_total",
      "Number of API server requests by verb, resource and status code",
      "verb",
      "resource",
      "code"),
  BUILD_INFO(
      Kind.GAUGE,
      Scope.OPERATOR,
      "acko_build_info",
      "Always 1; the label holds the operator version",
      "version"),

  QUEUE_DEPTH(
      Kind.GAUGE,
      Scope.OPERATOR,
      "workqueue_depth",
      "Number of reconciles that are due and have not started",
      "name"),
  LONGEST_RECONCILE(
      Kind.GAUGE,
      Scope.OPERATOR,
      "workqueue_longest_running_processor_seconds",
      "Elapsed time of the longest running reconcile",
      "name"),
  RUNTIME_RECONCILES(
      Kind.COUNTER,
      Scope.OPERATOR,
      "controller_runtime_reconcile_total",
      "Number of reconciles by result: success, requeue_after, error",
      "controller",
      "result"),
  RUNTIME_ERRORS(
      Kind.COUNTER,
      Scope.OPERATOR,
      "controller_runtime_reconcile_errors_total",
      "Number of failed reconciles",
      "controller"),
  RUNTIME_DURATION(
      Kind.HISTOGRAM,
      Scope.OPERATOR,
      "controller_runtime_reconcile_time_seconds",
      "Duration of reconciles",
      "controller"),
  RUNTIME_LEADER(
      Kind.GAUGE,
      Scope.OPERATOR,
      "leader_election_master_status",
      "1 if this replica is the leader, otherwise 0",
      "name");

  /** The controller name that dashboards for the Go operator select. */
  static final String CONTROLLER = "aerospikecluster";

  /** The first labels of every per-cluster metric. */
  private static final List<String> CLUSTER = List.of("namespace", "name");

  private final Kind kind;
  private final Scope scope;
  private final String text;
  private final String help;

  /**
   * The label names, apart from {@link #CLUSTER}. They are joined with spaces so that the field has
   * an immutable type.
   */
  private final String labels;

  /** The Prometheus metric type. */
  enum Kind {
    COUNTER,
    GAUGE,
    HISTOGRAM
  }

  /** What a metric describes. */
  enum Scope {
    /** One cluster, identified by the first two labels. */
    CLUSTER,
    /** A backup schedule of the cluster that the first two labels identify. */
    SCHEDULE,
    /** The operator process. */
    OPERATOR
  }

  Metric(Kind kind, String text, String help, String... labels) {
    this(kind, Scope.CLUSTER, text, help, labels);
  }

  Metric(Kind kind, Scope scope, String text, String help, String... labels) {
    this.kind = kind;
    this.scope = scope;
    this.text = text;
    this.help = help;
    this.labels = String.join(" ", labels);
  }

  Kind kind() {
    return kind;
  }

  /** Returns the metric name, without the suffixes of a histogram's series. */
  String text() {
    return text;
  }

  String help() {
    return help;
  }

  /** Returns all label names, in the order of their values. */
  List<String> labels() {
    Stream<String> further = Stream.of(labels.split(" ")).filter(label -> !label.isEmpty());
    return switch (scope) {
      case CLUSTER, SCHEDULE -> Stream.concat(CLUSTER.stream(), further).toList();
      case OPERATOR -> further.toList();
    };
  }
}
