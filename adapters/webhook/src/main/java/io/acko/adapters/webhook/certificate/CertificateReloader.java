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

/** Looks at the keys again and again, and has the newest good ones served. */
public final class CertificateReloader implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(CertificateReloader.class);

  /** While there is nothing to serve yet, somebody waits. */
  private static final Duration IMPATIENT = Duration.ofSeconds(1);

  private final CertificateSource source;
  private final ReloadableKeyStore serving;
  private final CertificateMetrics journal;
  private final TimeSource time;
  private final Duration interval;
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("webhook-keys").factory());
  private volatile Optional<String> trouble = Optional.empty();

  /**
   * @param interval between two looks
   */
  public CertificateReloader(
      CertificateSource source,
      ReloadableKeyStore serving,
      CertificateMetrics journal,
      TimeSource time,
      Duration interval) {
    this.source = source;
    this.serving = serving;
    this.journal = journal;
    this.time = time;
    this.interval = interval;
  }

  public void start() {
    schedule(Duration.ZERO);
  }

  /** One look; gives what is wrong. */
  public synchronized Optional<String> look() {
    Instant now = time.now();
    CertificateLoadResult offer = source.look(now, serving.served());
    offer.identity().ifPresent(serving::use);
    journal.used(offer.terms());
    tell(offer.trouble());
    return offer.trouble();
  }

  /** Why no request can be answered that the API server would trust, if so. */
  public Optional<String> unreadiness() {
    Optional<CertifiedKey> served = serving.served();
    if (served.isEmpty()) {
      return Optional.of("the webhook has no certificate: " + trouble.orElse("not looked yet"));
    }
    return CertificateTimes.isUseless(served.get().certificate(), time.now())
        ? Optional.of(
            "the webhook's certificate has expired, or its time has not begun: "
                + trouble.orElse("no other yet"))
        : Optional.empty();
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }

  /** Whatever goes wrong in one look, there is a next one: certificates end. */
  private void run() {
    try {
      look();
    } catch (RuntimeException | StackOverflowError | LinkageError mistake) {
      LOG.error("the webhook's keys could not be looked after", mistake);
    } finally {
      schedule(serving.served().isPresent() ? interval : IMPATIENT);
    }
  }

  private void schedule(Duration delay) {
    if (!thread.isShutdown()) {
      var _ = thread.schedule(this::run, delay.toMillis(), TimeUnit.MILLISECONDS);
    }
  }

  private void tell(Optional<String> now) {
    if (!now.equals(trouble)) {
      now.ifPresentOrElse(
          what -> LOG.warn("webhook: {}", what), () -> LOG.info("webhook: the keys are in order"));
      trouble = now;
    }
  }
}
