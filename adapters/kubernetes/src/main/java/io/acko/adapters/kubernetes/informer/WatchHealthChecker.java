package io.acko.adapters.kubernetes.informer;

import io.acko.application.port.runtime.TimeSource;
import java.time.Duration;
import java.util.Collection;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks all caches again and again whether they keep up. */
final class WatchHealthChecker implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(WatchHealthChecker.class);
  private static final Duration ROUND = Duration.ofSeconds(20);

  private final Collection<NamespaceInformers> caches;
  private final TimeSource time;
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("watch-patrol").factory());

  WatchHealthChecker(Collection<NamespaceInformers> caches, TimeSource time) {
    this.caches = caches;
    this.time = time;
  }

  /**
   * @param invite asks for kinds that need not be there, again and again
   * @param sweep drops what is kept of objects that are gone
   */
  void start(Runnable invite, Runnable sweep) {
    var _ =
        thread.scheduleWithFixedDelay(
            () -> round(invite, sweep), ROUND.toMillis(), ROUND.toMillis(), TimeUnit.MILLISECONDS);
  }

  /** A mistake in one round must not end all that follow. */
  private void round(Runnable invite, Runnable sweep) {
    quietly(sweep);
    quietly(invite);
    quietly(() -> caches.forEach(one -> one.check(time.now())));
  }

  private static void quietly(Runnable work) {
    try {
      work.run();
    } catch (RuntimeException mistake) {
      LOG.warn("the caches could not be checked", mistake);
    }
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
