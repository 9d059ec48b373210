package io.acko.adapters.kubernetes.leader;

import io.acko.adapters.kubernetes.leader.LeaseElector.ElectionState;
import io.acko.application.port.runtime.LeaderStatus;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a {@link LeaseElector} on its own thread and reports leadership changes. */
public final class LeaderElectionLoop implements LeaderStatus, LeaderElection {
  private static final Logger LOG = LoggerFactory.getLogger(LeaderElectionLoop.class);

  /** How long {@link #close} waits for a running attempt to end. */
  private static final Duration LAST_ATTEMPT = Duration.ofSeconds(5);

  private final LeaseElector elector;
  private final Duration retryPeriod;
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("lease").factory());
  private String lastMessage = "";
  private volatile Optional<String> notReadyReason = Optional.of("the Lease has not been read yet");
  private boolean started;
  private boolean ended;

  public LeaderElectionLoop(LeaseElector elector, Duration retryPeriod) {
    this.elector = elector;
    this.retryPeriod = retryPeriod;
  }

  @Override
  public boolean isLeader() {
    return elector.isLeader();
  }

  @Override
  public Optional<String> notReadyReason() {
    return notReadyReason;
  }

  @Override
  public void start(Runnable onStarted, Runnable onLost) {
    thread.execute(() -> keepTrying(onStarted, onLost));
  }

  /**
   * Tries to acquire or renew the Lease if that is due. The next run is scheduled first, so that
   * the retry period already passes while a slow request waits. Runs that were missed meanwhile are
   * skipped.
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
        LOG.warn("The last Lease request did not finish; releasing the Lease anyway");
      }
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
    elector.release();
  }

  private void attempt(Runnable onStarted, Runnable onLost) {
    try {
      switch (elector.attempt()) {
        case ElectionState.Leading _ -> onLeading(onStarted);
        case ElectionState.Following(String holder) -> {
          notReadyReason = Optional.empty();
          info("The Lease is held by " + holder);
        }
        case ElectionState.Misconfigured(String why) -> {
          notReadyReason = Optional.of(why);
          warn(why);
        }
        case ElectionState.Uncertain(String why) ->
            warn("Cannot acquire or renew the Lease: " + why);
        case ElectionState.Lost(String holder) -> onLeaseLost(holder, onLost);
      }
    } catch (RuntimeException e) {
      // The executor would discard the exception silently.
      LOG.error("Leader election attempt failed", e);
    }
  }

  private void onLeading(Runnable onStarted) {
    notReadyReason = Optional.empty();
    info("This replica is the leader");
    if (!started) {
      started = true;
      onStarted.run();
    }
  }

  private void onLeaseLost(String holder, Runnable onLost) {
    info("Lost the Lease to " + (holder.isEmpty() ? "an unknown holder" : holder));
    if (!ended) {
      ended = true;
      onLost.run();
    }
  }

  private void info(String message) {
    if (isNew(message)) {
      LOG.info("{}", message);
    }
  }

  private void warn(String message) {
    // An attempt that close() interrupted is not an error.
    if (!thread.isShutdown() && isNew(message)) {
      LOG.warn("{}", message);
    }
  }

  private boolean isNew(String message) {
    boolean changed = !lastMessage.equals(message);
    lastMessage = message;
    return changed;
  }
}
