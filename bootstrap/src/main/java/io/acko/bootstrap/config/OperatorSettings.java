package io.acko.bootstrap.config;

import io.acko.domain.breaker.Backoff;
import io.acko.domain.breaker.CircuitBreakerConfig;
import io.acko.domain.disruption.ReconcileDelays;
import io.acko.domain.spec.ClusterSelector;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What the operator's owner chose.
 *
 * @param namespaces to be watched; empty for all
 * @param selector which clusters are its own
 * @param telemetryPort 0 for none
 * @param statusPagePort 0 for none
 */
public record OperatorSettings(
    Optional<Path> kubeconfig,
    List<String> namespaces,
    ClusterSelector selector,
    LeaseChoice lease,
    Duration requestTimeout,
    int requestsInFlight,
    WebhookChoice webhook,
    int telemetryPort,
    int statusPagePort,
    CircuitBreakerConfig breaker,
    ReconcileDelays delays,
    Duration passTimeout,
    Duration drainTime,
    LogFormat logFormat,
    LogLevel logLevel) {

  private static final int HIGHEST_PORT = 65_535;
  private static final int HIGHEST_THRESHOLD = 1_000;
  private static final int MOST_IN_FLIGHT = 10_000;

  /** A Service has at most 63 letters, and {@code -webhook-service} comes behind it. */
  private static final int LONGEST_WEBHOOK_NAME = 63 - "-webhook-service".length();

  public OperatorSettings {
    namespaces = List.copyOf(namespaces);
  }

  /** Where and how the lead is fought for. */
  public record LeaseChoice(
      String namespace,
      String name,
      Duration duration,
      Duration renewDeadline,
      Duration retryPeriod) {}

  /**
   * Whether and how there is a webhook.
   *
   * @param name what the names of its objects begin with
   * @param certificates where they are mounted, if they are given
   * @param url absent where a Service leads to it
   */
  public record WebhookChoice(
      WebhookMode mode, int port, String name, Path certificates, Optional<URI> url) {}

  /** Who makes the webhook's certificates. */
  public enum WebhookMode {
    /** There is no webhook. */
    OFF,
    /** The operator. */
    SELF_MANAGED,
    /** Somebody else. */
    GIVEN
  }

  /** How log lines look. */
  public enum LogFormat {
    AUTO,
    JSON,
    TEXT
  }

  /** Which log lines there are. */
  public enum LogLevel {
    DEBUG,
    INFO,
    WARN,
    ERROR
  }

  /** Reads what was given; whatever was not is as usual. */
  public static OperatorSettings read(Map<Setting, String> given) {
    SettingReader reader = new SettingReader(given);
    return new OperatorSettings(
        reader.file(Setting.KUBECONFIG),
        reader.namespaces(Setting.NAMESPACE),
        reader.selector(Setting.SELECTOR),
        lease(reader),
        reader.duration(Setting.REQUEST_TIMEOUT),
        reader.number(Setting.REQUESTS_IN_FLIGHT, 1, MOST_IN_FLIGHT),
        webhook(reader),
        reader.number(Setting.TELEMETRY_PORT, 0, HIGHEST_PORT),
        reader.number(Setting.STATUS_PAGE_PORT, 0, HIGHEST_PORT),
        breaker(reader),
        delays(reader),
        reader.duration(Setting.RECONCILE_TIMEOUT),
        reader.duration(Setting.SHUTDOWN_GRACE_PERIOD),
        reader.choice(Setting.LOG_FORMAT, LogFormat.class),
        reader.choice(Setting.LOG_LEVEL, LogLevel.class));
  }

  private static LeaseChoice lease(SettingReader reader) {
    LeaseChoice lease =
        new LeaseChoice(
            reader.namespace(Setting.LEASE_NAMESPACE),
            reader.object(Setting.LEASE_NAME),
            reader.duration(Setting.LEASE_DURATION),
            reader.duration(Setting.LEASE_RENEW_DEADLINE),
            reader.duration(Setting.LEASE_RETRY_PERIOD));
    below(reader, Setting.LEASE_RENEW_DEADLINE, Setting.LEASE_DURATION);
    below(reader, Setting.LEASE_RETRY_PERIOD, Setting.LEASE_RENEW_DEADLINE);
    if (reader.text(Setting.SELECTOR).isPresent()
        && lease.name().equals(Setting.LEASE_NAME.standard())) {
      throw SettingReader.wrong(
          Setting.LEASE_NAME,
          lease.name(),
          "a name of this operator's own, such as acko-west, since "
              + Setting.SELECTOR.option()
              + " gives it a part of the clusters and others lead theirs");
    }
    return lease;
  }

  private static WebhookChoice webhook(SettingReader reader) {
    return new WebhookChoice(
        reader.choice(Setting.WEBHOOK, WebhookMode.class),
        reader.number(Setting.WEBHOOK_PORT, 1, HIGHEST_PORT),
        reader.name(Setting.WEBHOOK_NAME, LONGEST_WEBHOOK_NAME),
        Path.of(
            reader
                .text(Setting.WEBHOOK_CERTIFICATES)
                .orElse(Setting.WEBHOOK_CERTIFICATES.standard())),
        reader.url(Setting.WEBHOOK_URL));
  }

  private static CircuitBreakerConfig breaker(SettingReader reader) {
    below(reader, Setting.INITIAL_BACKOFF, Setting.MAX_BACKOFF);
    below(reader, Setting.OPEN_DURATION, Setting.MAX_OPEN_DURATION);
    return new CircuitBreakerConfig(
        reader.number(Setting.FAILURE_THRESHOLD, 1, HIGHEST_THRESHOLD),
        new Backoff(reader.duration(Setting.INITIAL_BACKOFF), reader.duration(Setting.MAX_BACKOFF)),
        reader.duration(Setting.OPEN_DURATION),
        reader.duration(Setting.MAX_OPEN_DURATION));
  }

  private static ReconcileDelays delays(SettingReader reader) {
    // The scale-down delay replaces the stability window for a removal, so it must cover it.
    below(reader, Setting.STABILITY_WINDOW, Setting.SCALE_DOWN_DELAY);
    return new ReconcileDelays(
        reader.duration(Setting.STABILITY_WINDOW),
        reader.duration(Setting.SCALE_DOWN_DELAY),
        reader.duration(Setting.POLL_INTERVAL));
  }

  private static void below(SettingReader reader, Setting lower, Setting upper) {
    if (reader.duration(lower).compareTo(reader.duration(upper)) >= 0) {
      throw SettingReader.wrong(
          lower, reader.text(lower).orElse(""), "below that of " + upper.option());
    }
  }
}
