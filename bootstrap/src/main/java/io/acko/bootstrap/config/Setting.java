package io.acko.bootstrap.config;

import java.util.Locale;

/**
 * The operator's settings. Each is both an option of {@code acko run} and an environment variable.
 * The option takes precedence.
 */
public enum Setting {
  KUBECONFIG(
      "", "FILE", "kubeconfig file (default: the same as kubectl, then the pod's service account)"),
  NAMESPACE("", "NAME[,NAME…]", "namespaces to watch (default: all)"),
  JOB_IMAGE(
      "",
      "IMAGE",
      "the operator's own image, for the agent of the database pods, and for backup and restore Jobs (default: that of this version)"),
  LEASE_NAMESPACE(
      "acko-system",
      "NAME",
      "namespace of the leader election Lease and the webhook certificate Secret"),
  LEASE_NAME(
      "ed3f4371.aerospike.com",
      "NAME",
      "name of the leader election Lease; ACKO uses the same default"),
  LEASE_DURATION(
      "15s", "DURATION", "how long other replicas wait before they take over an unrenewed Lease"),
  LEASE_RENEW_DEADLINE(
      "10s", "DURATION", "how long the leader keeps writing after its last Lease renewal"),
  LEASE_RETRY_PERIOD(
      "2s",
      "DURATION",
      "interval between attempts to acquire the Lease; the leader renews it after a"
          + " third of the renew deadline"),
  REQUEST_TIMEOUT("10s", "DURATION", "timeout of API server requests"),
  REQUESTS_IN_FLIGHT(
      "64", "NUMBER", "maximum concurrent API server requests, excluding the Lease and watches"),
  WEBHOOK("off", "off|self-managed|external", "admission webhook mode, by certificate source"),
  WEBHOOK_PORT("9443", "PORT", "port that the webhook listens on"),
  WEBHOOK_NAME(
      "aerospike-ce-kubernetes-operator",
      "NAME",
      "name prefix of the webhook's objects; ACKO's chart uses the same default"),
  WEBHOOK_CERTIFICATES(
      "/tmp/k8s-webhook-server/serving-certs",
      "DIRECTORY",
      "directory of the external certificates: tls.crt, tls.key and optionally "
          + "ca.crt for the caBundle"),
  WEBHOOK_URL(
      "", "https://HOST:PORT", "webhook URL for the API server to use instead of the Service"),
  TELEMETRY_PORT("8080", "PORT", "HTTP port for metrics and health probes; 0 disables it"),
  STATUS_PAGE_PORT(
      "0", "PORT", "loopback port of the status page, for kubectl port-forward; 0 disables it"),
  FAILURE_THRESHOLD("10", "NUMBER", "consecutive transient failures that open the circuit breaker"),
  INITIAL_BACKOFF(
      "1s", "DURATION", "retry delay after the first failure; doubles with each failure"),
  MAX_BACKOFF(
      "5m",
      "DURATION",
      "maximum retry delay, and the interval between trial reconciles after transient failures"),
  OPEN_DURATION(
      "30m", "DURATION", "time between a permanent failure and the first trial reconcile"),
  MAX_OPEN_DURATION(
      "4h", "DURATION", "maximum time between trial reconciles after a permanent failure"),
  STABILITY_WINDOW(
      "5s",
      "DURATION",
      "how long the cluster must be stable before a pod is restarted or evicted, "
          + "extended for a slow heartbeat; with a shorter time, a failed Aerospike node "
          + "can go unnoticed, and data can be lost"),
  SCALE_DOWN_DELAY(
      "15s",
      "DURATION",
      "how long a scale-down waits, with a stable cluster, if the size was raised in "
          + "the last 10 minutes; with a shorter delay, two controllers that both set the "
          + "size can cause repeated scale-downs"),
  POLL_INTERVAL("1s", "DURATION", "usual time between reconciles of a cluster that is changing"),
  SHUTDOWN_GRACE_PERIOD("20s", "DURATION", "how long running reconciles may continue at shutdown"),
  LOG_FORMAT("auto", "auto|json|text", "log format; auto is text on a terminal and JSON otherwise"),
  LOG_LEVEL(
      "info", "debug|info|warn|error", "log level; debug also logs reconciles that change nothing");

  /** The prefix of every environment variable. */
  public static final String PREFIX = "ACKO_";

  private final String defaultValue;
  private final String valueLabel;
  private final String help;

  Setting(String standard, String form, String help) {
    this.defaultValue = standard;
    this.valueLabel = form;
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

  /** The default value, or an empty string if there is none. */
  public String defaultValue() {
    return defaultValue;
  }

  /** The value's placeholder in the help, such as {@code DURATION}. */
  public String valueLabel() {
    return valueLabel;
  }

  public String help() {
    return help;
  }
}
