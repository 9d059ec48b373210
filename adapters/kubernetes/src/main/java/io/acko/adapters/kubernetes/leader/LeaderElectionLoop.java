package io.acko.adapters.kubernetes.leader;

import io.acko.adapters.kubernetes.leader.LeaseElector.ElectionState;
import io.acko.application.port.runtime.LeaderStatus;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps an elector trying on a thread of its own, and tells when leadership begins and ends. */
public final class LeaderElectionLoop implements LeaderStatus, LeaderElection {
  private static final Logger LOG = LoggerFactory.getLogger(LeaderElectionLoop.class);
  private static final Duration LAST_ATTEMPT = Duration.ofSeconds(5);

  private final LeaseElector elector;
  private final Duration retryPeriod;
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("lease").factory());
  private String told = "";
  private boolean started;
  private boolean ended;

  public LeaderElectionLoop(LeaseElector elector, Duration retryPeriod) {
    this.elector = elector;
    this.retryPeriod = retryPeriod;
  }

  @Override
  public boolean holds() {
    return elector.holds();
  }

  @Override
  public void begin(Runnable onStarted, Runnable onLost) {
    thread.execute(() -> keepTrying(onStarted, onLost));
  }

  /**
   * An attempt that times out does not put off the next, and none that was slept through is made up
   * for.
   */
  private void keepTrying(Runnable onStarted, Runnable onLost) {
    var _ =
        thread.schedule(
            () -> keepTrying(onStarted, onLost), retryPeriod.toMillis(), TimeUnit.MILLISECONDS);
    if (elector.isDue()) {
      attempt(onStarted, onLost);
    }
  }

  @Override
  public void close() {
    thread.shutdownNow();
    try {
      if (!thread.awaitTermination(LAST_ATTEMPT.toMillis(), TimeUnit.MILLISECONDS)) {
        LOG.warn("the last attempt for the lease did not end; it is given up all the same");
      }
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
    elector.release();
  }

  private void attempt(Runnable onStarted, Runnable onLost) {
    try {
      switch (elector.attempt()) {
        case ElectionState.Leading _ -> leads(onStarted);
        case ElectionState.Following(String holder) -> tell("the lease is held by " + holder);
        case ElectionState.Doubtful(String why) -> warn("the lease is in doubt: " + why);
        case ElectionState.Lost(String holder) -> loses(holder, onLost);
      }
    } catch (RuntimeException mistake) {
      // Nobody hears of what a scheduled task throws.
      LOG.error("an attempt for the lease failed", mistake);
    }
  }

  private void leads(Runnable onStarted) {
    tell("this process leads");
    if (!started) {
      started = true;
      onStarted.run();
    }
  }

  private void loses(String holder, Runnable onLost) {
    tell("the lease was lost to " + (holder.isEmpty() ? "nobody" : holder));
    if (!ended) {
      ended = true;
      onLost.run();
    }
  }

  private void tell(String what) {
    if (isNew(what)) {
      LOG.info("{}", what);
    }
  }

  private void warn(String what) {
    // An attempt that close() broke off says nothing about the lease.
    if (!thread.isShutdown() && isNew(what)) {
      LOG.warn("{}", what);
    }
  }

  private boolean isNew(String what) {
    boolean news = !told.equals(what);
    told = what;
    return news;
  }
}
