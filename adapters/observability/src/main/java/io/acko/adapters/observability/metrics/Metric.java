package io.acko.adapters.observability.metrics;

import java.util.List;
import java.util.stream.Stream;

/**
 * Every metric of the operator, once: what is registered, the page METRICS.md, alerts and dashboard
 * take names and labels from here. Those of the Java machine come from a library.
 *
 * <p>A series that carries a cluster's name lives as long as the cluster, and the values of every
 * other label are of a fixed set. What counts per reason or per cause therefore carries no cluster.
 */
enum Metric {
  PHASE(
      Kind.GAUGE,
      Origin.PEER,
      "acko_cluster_phase",
      "0 unknown, 1 InProgress, 2 Completed, 3 Error, 4 ScalingUp, 5 ScalingDown,"
          + " 6 WaitingForMigration, 7 RollingRestart, 9 Paused, 10 Deleting,"
          + " 11 Hibernated"),
  READY_PODS(Kind.GAUGE, Origin.PEER, "acko_cluster_ready_pods", "Ready pods"),
  SERVER_SIZE(
      Kind.GAUGE,
      Origin.PEER,
      "acko_cluster_as_size",
      "The size the servers agree on; 0 when they do not"),
  MIGRATING(
      Kind.GAUGE,
      Origin.PEER,
      "acko_cluster_migrating_partitions",
      "Partitions still to be migrated"),
  STATUS_CHANGED(
      Kind.GAUGE,
      Origin.PEER,
      "acko_last_reconcile_timestamp_seconds",
      "When the status last changed, in Unix time"),
  DURATION(Kind.HISTOGRAM, Origin.PEER, "acko_reconcile_duration_seconds", "How long passes took"),
  WARM_RESTARTS(
      Kind.COUNTER,
      Origin.PEER,
      "acko_warm_restarts_total",
      "Always 0: no Community Edition server restarts within its process"),
  COLD_RESTARTS(
      Kind.COUNTER,
      Origin.PEER,
      "acko_cold_restarts_total",
      "Pods taken away to be made anew or to go, for whatever reason"),
  LIVE_UPDATES(
      Kind.COUNTER,
      Origin.PEER,
      "acko_dynamic_config_updates_total",
      "Pods whose server was read to have taken another configuration while it ran"),

  STEP_ERRORS(
      Kind.COUNTER,
      Origin.PEER,
      "acko_reconcile_errors_total",
      "Failed passes by what failed: Service, ConfigMap, StatefulSet, PDB, Restart,"
          + " Monitoring, NetworkPolicy, Status, Operations, Other",
      "reason"),
  DEFERRALS(
      Kind.COUNTER,
      Origin.PEER,
      "acko_scaledown_deferrals_total",
      "Passes that took no pod of a shrinking cluster because it was not safe or not known to be"),
  BREAKER_ACTIVE(
      Kind.GAUGE,
      Origin.PEER,
      "acko_circuit_breaker_active",
      "1 while automatic retries have stopped"),

  BREAKER_STATE(
      Kind.GAUGE, Origin.OWN, "acko_circuit_breaker_state", "0 closed, 1 half-open, 2 open"),
  BREAKER_TRANSITIONS(
      Kind.COUNTER,
      Origin.OWN,
      Scope.OPERATOR,
      "acko_circuit_breaker_transitions_total",
      "Changes of a breaker's state",
      "from",
      "to",
      "cause"),
  FAILURES(
      Kind.COUNTER,
      Origin.OWN,
      Scope.OPERATOR,
      "acko_reconcile_failures_total",
      "Failed passes by the kind of the failure and its reason",
      "kind",
      "reason"),
  PASSES(
      Kind.COUNTER,
      Origin.OWN,
      "acko_reconcile_total",
      "Passes by outcome: quiet, wrote, superseded, failed",
      "outcome"),
  HEARTBEAT(
      Kind.GAUGE,
      Origin.OWN,
      "acko_last_reconcile_attempt_timestamp_seconds",
      "When the cluster was last looked after, whatever came of it, in Unix time"),
  NEXT_PASS(
      Kind.GAUGE,
      Origin.OWN,
      "acko_next_reconcile_timestamp_seconds",
      "When the cluster is looked after again at the latest, in Unix time; absent while only a"
          + " change is awaited"),
  PAUSED_DURATION(
      Kind.HISTOGRAM,
      Origin.PEER,
      "acko_cluster_paused_duration_seconds",
      "Duration of each pause, recorded when reconciliation resumes"),
  PAUSED_SINCE(
      Kind.GAUGE,
      Origin.PEER,
      "acko_cluster_paused_timestamp_seconds",
      "Unix time at which reconciliation was paused; 0 if it is not paused"),
  WANTED_PODS(
      Kind.GAUGE, Origin.OWN, "acko_cluster_desired_pods", "How many pods the spec asks for"),
  CONDITION(
      Kind.GAUGE,
      Origin.OWN,
      "acko_cluster_condition",
      "A condition of the status: 1 True, 0 False, -1 Unknown",
      "type"),
  QUEUE_CLUSTERS(
      Kind.GAUGE, Origin.OWN, Scope.OPERATOR, "acko_queue_clusters", "Clusters looked after"),
  QUEUE_RUNNING(Kind.GAUGE, Origin.OWN, Scope.OPERATOR, "acko_queue_running", "Passes under way"),
  QUEUE_OVERDUE(
      Kind.GAUGE,
      Origin.OWN,
      Scope.OPERATOR,
      "acko_queue_overdue_seconds",
      "How long the pass that waits longest has been due; 0 when none is"),
  LEADER(
      Kind.GAUGE,
      Origin.OWN,
      Scope.OPERATOR,
      "acko_leader",
      "1 while this process holds the lease and so writes"),
  WATCH_AGE(
      Kind.GAUGE,
      Origin.OWN,
      Scope.OPERATOR,
      "acko_watch_age_seconds",
      "Since when nothing (event, bookmark, list) has proven that the cache of a kind is up to"
          + " date",
      "kind"),
  CERTIFICATE_EXPIRY(
      Kind.GAUGE,
      Origin.OWN,
      Scope.OPERATOR,
      "acko_webhook_certificate_expiry_timestamp_seconds",
      "When a certificate of the webhook ends, in Unix time",
      "certificate"),
  CERTIFICATE_LIFETIME(
      Kind.GAUGE,
      Origin.OWN,
      Scope.OPERATOR,
      "acko_webhook_certificate_lifetime_seconds",
      "For how long a certificate of the webhook was issued",
      "certificate"),
  API_REQUESTS(
      Kind.COUNTER,
      Origin.OWN,
      Scope.OPERATOR,
      "acko_api_requests_total",
      "Requests to the API server by what was asked and how it was answered",
      "verb",
      "resource",
      "code"),
  BUILD_INFO(
      Kind.GAUGE,
      Origin.OWN,
      Scope.OPERATOR,
      "acko_build_info",
      "Always 1; the operator's version is in the label",
      "version"),

  QUEUE_DEPTH(
      Kind.GAUGE,
      Origin.RUNTIME,
      Scope.OPERATOR,
      "workqueue_depth",
      "Passes that are due and not started",
      "name"),
  LONGEST_PASS(
      Kind.GAUGE,
      Origin.RUNTIME,
      Scope.OPERATOR,
      "workqueue_longest_running_processor_seconds",
      "How long the longest pass under way has taken so far",
      "name"),
  RUNTIME_PASSES(
      Kind.COUNTER,
      Origin.RUNTIME,
      Scope.OPERATOR,
      "controller_runtime_reconcile_total",
      "Passes by result: success, requeue_after, error",
      "controller",
      "result"),
  RUNTIME_ERRORS(
      Kind.COUNTER,
      Origin.RUNTIME,
      Scope.OPERATOR,
      "controller_runtime_reconcile_errors_total",
      "Failed passes",
      "controller"),
  RUNTIME_DURATION(
      Kind.HISTOGRAM,
      Origin.RUNTIME,
      Scope.OPERATOR,
      "controller_runtime_reconcile_time_seconds",
      "How long passes took",
      "controller"),
  RUNTIME_LEADER(
      Kind.GAUGE,
      Origin.RUNTIME,
      Scope.OPERATOR,
      "leader_election_master_status",
      "1 while this process leads",
      "name");

  /** What the peer's dashboards call the one thing that is looked after. */
  static final String CONTROLLER = "aerospikecluster";

  /** The labels of whatever is about one cluster, before all others. */
  private static final List<String> CLUSTER = List.of("namespace", "name");

  private final Kind kind;
  private final Origin origin;
  private final Scope scope;
  private final String text;
  private final String help;

  /** Beside the cluster's; separated by blanks, since an enum is to be immutable. */
  private final String labels;

  /** Of which sort it is. */
  enum Kind {
    COUNTER,
    GAUGE,
    HISTOGRAM
  }

  /** Where its name comes from. */
  enum Origin {
    /** The peer's own metrics. */
    PEER,
    /** This operator's. */
    OWN,
    /** The library that the peer is made with: its users' dashboards and alerts ask for these. */
    RUNTIME
  }

  /** What it is about. */
  enum Scope {
    /** One cluster, which its first two labels name. */
    CLUSTER,
    /** The operator as a whole. */
    OPERATOR
  }

  Metric(Kind kind, Origin origin, String text, String help, String... labels) {
    this(kind, origin, Scope.CLUSTER, text, help, labels);
  }

  Metric(Kind kind, Origin origin, Scope scope, String text, String help, String... labels) {
    this.kind = kind;
    this.origin = origin;
    this.scope = scope;
    this.text = text;
    this.help = help;
    this.labels = String.join(" ", labels);
  }

  Kind kind() {
    return kind;
  }

  Origin origin() {
    return origin;
  }

  Scope scope() {
    return scope;
  }

  /** The name in a scrape; a histogram's has an ending there. */
  String text() {
    return text;
  }

  String help() {
    return help;
  }

  /** All labels in the order in which values are given. */
  List<String> labels() {
    Stream<String> further = Stream.of(labels.split(" ")).filter(label -> !label.isEmpty());
    return switch (scope) {
      case CLUSTER -> Stream.concat(CLUSTER.stream(), further).toList();
      case OPERATOR -> further.toList();
    };
  }
}
