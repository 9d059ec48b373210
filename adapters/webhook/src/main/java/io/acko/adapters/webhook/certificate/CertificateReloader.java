package io.acko.adapters.webhook.certificate;

import io.acko.application.port.runtime.CertificateMetrics;
import io.acko.application.port.runtime.TimeSource;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Periodically loads the certificates and serves the newest valid one. */
public final class CertificateReloader implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(CertificateReloader.class);

  /** The shorter interval until the first certificate is loaded. */
  private static final Duration STARTUP_INTERVAL = Duration.ofSeconds(1);

  private final CertificateSource source;
  private final ReloadableKeyStore serving;
  private final CertificateMetrics metrics;
  private final TimeSource time;
  private final Duration interval;
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("webhook-keys").factory());
  private volatile Optional<String> problem = Optional.empty();

  /**
   * Creates the reloader.
   *
   * @param interval the time between reloads
   */
  public CertificateReloader(
      CertificateSource source,
      ReloadableKeyStore serving,
      CertificateMetrics metrics,
      TimeSource time,
      Duration interval) {
    this.source = source;
    this.serving = serving;
    this.metrics = metrics;
    this.time = time;
    this.interval = interval;
  }

  public void start() {
    schedule(Duration.ZERO);
  }

  /** Reloads once, and returns the error if there is one. */
  public synchronized Optional<String> reload() {
    Instant now = time.now();
    CertificateLoadResult result = source.load(now, serving.served());
    result.certifiedKey().ifPresent(serving::use);
    metrics.report(result.validities());
    logIfChanged(result.error());
    return result.error();
  }

  /** Returns why there is no valid serving certificate, or empty if there is one. */
  public Optional<String> notReadyReason() {
    Optional<CertifiedKey> served = serving.served();
    if (served.isEmpty()) {
      return Optional.of("the webhook has no certificate: " + problem.orElse("not loaded yet"));
    }
    return CertificateTimes.isOutsideValidity(served.get().certificate(), time.now())
        ? Optional.of(
            "the webhook certificate has expired or is not yet valid: "
                + problem.orElse("no replacement is available"))
        : Optional.empty();
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }

  /**
   * Reloads, and schedules the next reload even after an exception. If the reloads stopped, the
   * served certificate would eventually expire.
   */
  private void run() {
    try {
      reload();
    } catch (RuntimeException | StackOverflowError | LinkageError e) {
      LOG.error("Webhook certificate reload failed", e);
    } finally {
      schedule(serving.served().isPresent() ? interval : STARTUP_INTERVAL);
    }
  }

  private void schedule(Duration delay) {
    if (!thread.isShutdown()) {
      var _ = thread.schedule(this::run, delay.toMillis(), TimeUnit.MILLISECONDS);
    }
  }

  private void logIfChanged(Optional<String> now) {
    if (!now.equals(problem)) {
      now.ifPresentOrElse(
          what -> LOG.warn("Webhook certificate problem: {}", what),
          () -> LOG.info("Webhook certificates are valid"));
      problem = now;
    }
  }
}
