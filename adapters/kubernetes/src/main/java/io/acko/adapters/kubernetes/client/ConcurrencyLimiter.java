package io.acko.adapters.kubernetes.client;

import io.acko.application.port.runtime.LeaderStatus;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;

/**
 * Limits the number of concurrent requests to the API server.
 *
 * <p>Permits are granted in FIFO order and a reconcile sends one request at a time, so no cluster
 * can starve the others. The wait counts toward the request timeout. A request is dropped if the
 * Lease expires while it waits.
 */
public final class ConcurrencyLimiter {
  private final Semaphore permits;
  private final LeaderStatus leadership;
  private final boolean leaderOnly;

  public ConcurrencyLimiter(int inFlight, LeaderStatus leadership) {
    this(new Semaphore(inFlight, true), leadership, /* leaderOnly= */ false);
  }

  private ConcurrencyLimiter(Semaphore permits, LeaderStatus leadership, boolean leaderOnly) {
    this.permits = permits;
    this.leaderOnly = leaderOnly;
    this.leadership = leadership;
  }

  /** Returns an unlimited instance, for Lease requests, which must never wait. */
  static ConcurrencyLimiter none() {
    return new ConcurrencyLimiter(Integer.MAX_VALUE, () -> true);
  }

  /** Returns a limiter with the same permits that sends only while this replica is the leader. */
  public ConcurrencyLimiter forLeader() {
    return new ConcurrencyLimiter(permits, leadership, /* leaderOnly= */ true);
  }

  boolean hasWaitingRequests() {
    return permits.hasQueuedThreads();
  }

  /** Waits for a permit, then sends the request with the remaining timeout. */
  ApiResponse execute(Duration timeout, Function<Duration, ApiResponse> request) {
    // A request that was queued while this replica was the leader is sent only if the replica is
    // still the leader after the wait. With leaderOnly, every request needs the Lease.
    boolean requiresLease = leaderOnly || leadership.isLeader();
    long begin = System.nanoTime();
    try {
      // Leave half of the timeout for the response. A request sent any later would only add load.
      if (!permits.tryAcquire(timeout.dividedBy(2).toNanos(), TimeUnit.NANOSECONDS)) {
        return unsent("the --requests-in-flight limit was reached");
      }
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      return new ApiResponse.NoResponse(stopped);
    }
    try {
      if (requiresLease && !leadership.isLeader()) {
        return unsent("the Lease has expired");
      }
      Duration left = timeout.minusMillis(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begin));
      return left.isPositive() ? request.apply(left) : unsent("it timed out in the queue");
    } finally {
      permits.release();
    }
  }

  private static ApiResponse unsent(String why) {
    return new ApiResponse.NoResponse(new TimeoutException("the request was not sent: " + why));
  }
}
