package io.acko.bootstrap.config;

import io.acko.domain.breaker.Backoff;
import io.acko.domain.breaker.CircuitBreakerConfig;
import io.acko.domain.disruption.ReconcileDelays;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The operator's validated settings.
 *
 * @param namespaces the namespaces to watch; empty for all
 * @param jobImage the operator's own image; if empty, the name of the image that is built from
 *     source is used
 * @param telemetryPort 0 disables the endpoint
 * @param statusPagePort 0 disables the page
 */
public record OperatorSettings(
    Optional<Path> kubeconfig,
    List<String> namespaces,
    Optional<String> jobImage,
    LeaseConfig lease,
    Duration requestTimeout,
    int requestsInFlight,
    WebhookConfig webhook,
    int telemetryPort,
    int statusPagePort,
    CircuitBreakerConfig breaker,
    ReconcileDelays delays,
    Duration shutdownGracePeriod,
    LogFormat logFormat,
    LogLevel logLevel) {

  private static final int HIGHEST_PORT = 65_535;
  private static final int HIGHEST_THRESHOLD = 1_000;
  private static final int MAX_IN_FLIGHT = 10_000;

  /** A Service name has at most 63 characters, including the suffix {@code -webhook-service}. */
  private static final int LONGEST_WEBHOOK_NAME = 63 - "-webhook-service".length();

  public OperatorSettings {
    namespaces = List.copyOf(namespaces);
  }

  /** The leader election settings. */
  public record LeaseConfig(
      String namespace,
      String name,
      Duration duration,
      Duration renewDeadline,
      Duration retryPeriod) {}

  /**
   * The webhook settings.
   *
   * @param name the name prefix of the webhook's objects
   * @param certificates the directory of external certificates
   * @param url empty if the API server uses the Service
   */
  public record WebhookConfig(
      WebhookMode mode, int port, String name, Path certificates, Optional<URI> url) {}

  /** The source of the webhook's certificates. */
  public enum WebhookMode {
    /** The webhook is disabled. */
    OFF,
    /** The operator creates and rotates the certificates. */
    SELF_MANAGED,
    /** The certificates are mounted, for example from a cert-manager Secret. */
    EXTERNAL
  }

  /** The log format. {@code AUTO} is text on a terminal and JSON otherwise. */
  public enum LogFormat {
    AUTO,
    JSON,
    TEXT
  }

  /** The minimum level that is logged. */
  public enum LogLevel {
    DEBUG,
    INFO,
    WARN,
    ERROR
  }

  /**
   * Parses settings and applies defaults.
   *
   * @throws io.acko.adapters.ui.file.UsageException if a value is invalid
   */
  public static OperatorSettings read(Map<Setting, String> given) {
    SettingReader reader = new SettingReader(given);
    return new OperatorSettings(
        reader.file(Setting.KUBECONFIG),
        reader.namespaces(Setting.NAMESPACE),
        reader.text(Setting.JOB_IMAGE),
        lease(reader),
        reader.duration(Setting.REQUEST_TIMEOUT),
        reader.number(Setting.REQUESTS_IN_FLIGHT, 1, MAX_IN_FLIGHT),
        webhook(reader),
        reader.number(Setting.TELEMETRY_PORT, 0, HIGHEST_PORT),
        reader.number(Setting.STATUS_PAGE_PORT, 0, HIGHEST_PORT),
        breaker(reader),
        delays(reader),
        reader.duration(Setting.SHUTDOWN_GRACE_PERIOD),
        reader.choice(Setting.LOG_FORMAT, LogFormat.class),
        reader.choice(Setting.LOG_LEVEL, LogLevel.class));
  }

  private static LeaseConfig lease(SettingReader reader) {
    LeaseConfig lease =
        new LeaseConfig(
            reader.namespace(Setting.LEASE_NAMESPACE),
            reader.object(Setting.LEASE_NAME),
            reader.duration(Setting.LEASE_DURATION),
            reader.duration(Setting.LEASE_RENEW_DEADLINE),
            reader.duration(Setting.LEASE_RETRY_PERIOD));
    requireLess(reader, Setting.LEASE_RENEW_DEADLINE, Setting.LEASE_DURATION);
    requireLess(reader, Setting.LEASE_RETRY_PERIOD, Setting.LEASE_RENEW_DEADLINE);
    return lease;
  }

  private static WebhookConfig webhook(SettingReader reader) {
    return new WebhookConfig(
        reader.choice(Setting.WEBHOOK, WebhookMode.class),
        reader.number(Setting.WEBHOOK_PORT, 1, HIGHEST_PORT),
        reader.name(Setting.WEBHOOK_NAME, LONGEST_WEBHOOK_NAME),
        Path.of(
            reader
                .text(Setting.WEBHOOK_CERTIFICATES)
                .orElse(Setting.WEBHOOK_CERTIFICATES.defaultValue())),
        reader.url(Setting.WEBHOOK_URL));
  }

  private static CircuitBreakerConfig breaker(SettingReader reader) {
    requireLess(reader, Setting.INITIAL_BACKOFF, Setting.MAX_BACKOFF);
    requireLess(reader, Setting.OPEN_DURATION, Setting.MAX_OPEN_DURATION);
    return new CircuitBreakerConfig(
        reader.number(Setting.FAILURE_THRESHOLD, 1, HIGHEST_THRESHOLD),
        new Backoff(reader.duration(Setting.INITIAL_BACKOFF), reader.duration(Setting.MAX_BACKOFF)),
        reader.duration(Setting.OPEN_DURATION),
        reader.duration(Setting.MAX_OPEN_DURATION));
  }

  private static ReconcileDelays delays(SettingReader reader) {
    // The cluster must be stable for the stability window before the operator stops a pod. If a
    // scale-down closely follows a scale-up, the longer of the window and the scale-down delay
    // applies. A delay that does not exceed the window would therefore have no effect.
    requireLess(reader, Setting.STABILITY_WINDOW, Setting.SCALE_DOWN_DELAY);
    return new ReconcileDelays(
        reader.duration(Setting.STABILITY_WINDOW),
        reader.duration(Setting.SCALE_DOWN_DELAY),
        reader.duration(Setting.POLL_INTERVAL));
  }

  private static void requireLess(SettingReader reader, Setting lower, Setting upper) {
    if (reader.duration(lower).compareTo(reader.duration(upper)) >= 0) {
      throw SettingReader.invalid(
          lower, reader.text(lower).orElse(""), "less than " + upper.option());
    }
  }
}
