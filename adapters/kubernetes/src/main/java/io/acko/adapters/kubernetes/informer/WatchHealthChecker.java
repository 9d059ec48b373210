package io.acko.adapters.kubernetes.informer;

import io.acko.application.port.runtime.TimeSource;
import java.time.Duration;
import java.util.Collection;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Periodically checks the informer caches for staleness. */
final class WatchHealthChecker implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(WatchHealthChecker.class);
  private static final Duration INTERVAL = Duration.ofSeconds(20);

  private final Collection<NamespaceInformers> caches;
  private final TimeSource time;
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("watch-health").factory());

  WatchHealthChecker(Collection<NamespaceInformers> caches, TimeSource time) {
    this.caches = caches;
    this.time = time;
  }

  /**
   * Starts the periodic checks.
   *
   * @param discover checks again which optional CRDs are installed
   * @param sweep evicts deleted objects from the conversion cache
   */
  void start(Runnable discover, Runnable sweep) {
    var _ =
        thread.scheduleWithFixedDelay(
            () -> runChecks(discover, sweep),
            INTERVAL.toMillis(),
            INTERVAL.toMillis(),
            TimeUnit.MILLISECONDS);
  }

  /**
   * Runs the checks and catches their exceptions. An uncaught exception would cancel all later
   * runs.
   */
  private void runChecks(Runnable discover, Runnable sweep) {
    quietly(sweep);
    quietly(discover);
    quietly(() -> caches.forEach(one -> one.check(time.now())));
  }

  private static void quietly(Runnable work) {
    try {
      work.run();
    } catch (RuntimeException e) {
      LOG.warn("Informer cache check failed", e);
    }
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }
}
