package io.acko.adapters.kubernetes.client;

import io.acko.application.port.runtime.LeaderStatus;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/**
 * Keeps a fleet that wakes at once from flooding the API server.
 *
 * <p>Who came first goes first, and a pass asks one thing at a time: so a slow cluster holds one
 * place, and a busy one goes to the back after each request.
 *
 * <p>A write rests on a view and a lease that were looked at before. So the wait is part of the
 * request's time, and nothing is sent for a leader that ceased to be one meanwhile.
 */
public final class ConcurrencyLimiter {
  private final Semaphore places;
  private final LeaderStatus leadership;
  private final boolean leaderOnly;

  public ConcurrencyLimiter(int inFlight, LeaderStatus leadership) {
    this(new Semaphore(inFlight, true), leadership, false);
  }

  private ConcurrencyLimiter(Semaphore places, LeaderStatus leadership, boolean leaderOnly) {
    this.places = places;
    this.leaderOnly = leaderOnly;
    this.leadership = leadership;
  }

  /** For the lease, which may wait behind nothing. */
  static ConcurrencyLimiter none() {
    return new ConcurrencyLimiter(Integer.MAX_VALUE, () -> true);
  }

  /** The same places for what only a leader may send, whenever its lease ended. */
  public ConcurrencyLimiter forLeader() {
    return new ConcurrencyLimiter(places, leadership, true);
  }

  /** Sends a request when its turn has come, with what is left of its time. */
  ApiResponse inTurn(Duration timeout, Function<Duration, ApiResponse> request) {
    boolean led = leaderOnly || leadership.holds();
    long begin = System.nanoTime();
    try {
      // The other half is the API server's: what is sent too late to be answered is only load.
      if (!places.tryAcquire(timeout.dividedBy(2).toNanos(), TimeUnit.NANOSECONDS)) {
        return unsent("as many others were under way as --requests-in-flight allows");
      }
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      return new ApiResponse.Unanswered(stopped);
    }
    try {
      if (led && !leadership.holds()) {
        return unsent("the lease has run out");
      }
      Duration left = timeout.minusMillis(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begin));
      return left.isPositive() ? request.apply(left) : unsent("its time ran out while it waited");
    } finally {
      places.release();
    }
  }

  private static ApiResponse unsent(String why) {
    return new ApiResponse.Unanswered(new TimeoutException("the request was not sent: " + why));
  }
}
