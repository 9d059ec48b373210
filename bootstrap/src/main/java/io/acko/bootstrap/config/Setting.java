package io.acko.bootstrap.config;

import java.util.Locale;

/**
 * Everything that can be set, once: each is an option of {@code acko run} and an environment
 * variable, and the option wins.
 */
public enum Setting {
  KUBECONFIG(
      "",
      "FILE",
      "credentials; without it KUBECONFIG, else ~/.kube/config, else the pod's own account"),
  NAMESPACE("", "NAME[,NAME…]", "namespaces to watch; without it all"),
  SELECTOR("", "LABELS", "clusters to look after, as kubectl -l has it; without it all"),
  LEASE_NAMESPACE("acko-system", "NAME", "the operator's own: its lease and the webhook's keys"),
  LEASE_NAME(
      "ed3f4371.aerospike.com",
      "NAME",
      "the lease that one of several replicas holds; the peer uses this one too"),
  LEASE_DURATION("15s", "DURATION", "how long others wait for a silent leader"),
  LEASE_RENEW_DEADLINE("10s", "DURATION", "how long after a renewal a leader still writes"),
  LEASE_RETRY_PERIOD(
      "2s",
      "DURATION",
      "the time between tries for the lease; a leader tries once a third of its renew deadline has passed"),
  REQUEST_TIMEOUT("10s", "DURATION", "how long the API server has for an answer"),
  REQUESTS_IN_FLIGHT(
      "64", "NUMBER", "requests to the API server at once, besides the lease and watches"),
  WEBHOOK("off", "off|self-managed|given", "admission webhook, by who makes its certificates"),
  WEBHOOK_PORT("9443", "PORT", "where the webhook listens"),
  WEBHOOK_NAME(
      "aerospike-ce-kubernetes-operator",
      "NAME",
      "what the names of the webhook's objects begin with; the peer's chart has this one"),
  WEBHOOK_CERTIFICATES(
      "/tmp/k8s-webhook-server/serving-certs",
      "DIRECTORY",
      "where given certificates are mounted: tls.crt, tls.key and, if it is to be trusted, ca.crt"),
  WEBHOOK_URL("", "https://HOST:PORT", "how the API server reaches it without its Service"),
  TELEMETRY_PORT("8080", "PORT", "metrics and health over HTTP; 0 for none"),
  STATUS_PAGE_PORT(
      "0",
      "PORT",
      "a page on how all clusters stand, for this machine alone: kubectl port-forward leads there;"
          + " 0 for none"),
  FAILURE_THRESHOLD("10", "NUMBER", "transient failures in a row that open a breaker"),
  INITIAL_BACKOFF("1s", "DURATION", "wait after the first failure; it doubles"),
  MAX_BACKOFF("5m", "DURATION", "longest wait between failures while closed"),
  OPEN_DURATION("30m", "DURATION", "wait of an open breaker before its first trial"),
  MAX_OPEN_DURATION("4h", "DURATION", "longest wait between trials"),
  STABILITY_WINDOW(
      "5s",
      "DURATION",
      "how long the cluster must be stable before a pod is restarted or evicted; a safety delay:"
          + " with a shorter one a failed node can go unnoticed, and data can be lost"),
  SCALE_DOWN_DELAY(
      "15s",
      "DURATION",
      "how long a smaller size must stay in the spec, with a stable cluster, before a pod is removed;"
          + " a safety delay: with a shorter one a mistaken size takes effect sooner"),
  POLL_INTERVAL("1s", "DURATION", "shortest time between reconciles of a cluster that is changing"),
  RECONCILE_TIMEOUT("5m", "DURATION", "how long a pass may take before it is interrupted"),
  SHUTDOWN_GRACE_PERIOD(
      "20s", "DURATION", "how long passes may go on once the process is told to end"),
  LOG_FORMAT("auto", "auto|json|text", "auto: text on a terminal, else one JSON object a line"),
  LOG_LEVEL("info", "debug|info|warn|error", "debug tells quiet passes too");

  /** What every variable's name begins with. */
  public static final String PREFIX = "ACKO_";

  private final String standard;
  private final String form;
  private final String help;

  Setting(String standard, String form, String help) {
    this.standard = standard;
    this.form = form;
    this.help = help;
  }

  /** The option, such as {@code --telemetry-port}. */
  public String option() {
    return "--" + name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** The environment variable, such as {@code ACKO_TELEMETRY_PORT}. */
  public String variable() {
    return PREFIX + name();
  }

  /** The value when nothing is set; empty for none. */
  public String standard() {
    return standard;
  }

  /** How a value looks. */
  public String form() {
    return form;
  }

  public String help() {
    return help;
  }
}
