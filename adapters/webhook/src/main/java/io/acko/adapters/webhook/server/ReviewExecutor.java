package io.acko.adapters.webhook.server;

import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/**
 * Runs admission reviews with a concurrency limit and a timeout, so that the API server gets an
 * error before its own timeout.
 *
 * <p>It uses platform threads. An endless computation on a virtual thread would occupy its carrier
 * thread. That could prevent other virtual threads from sending the timeout responses.
 */
final class ReviewExecutor implements AutoCloseable {
  /**
   * Few reviews run at once, because the largest review takes about 40 MB when parsed, and the
   * operator has few cores.
   */
  private static final int MAX_CONCURRENT = 4;

  private static final Duration QUEUE_TIMEOUT = Duration.ofSeconds(5);

  private final ExecutorService threads =
      Executors.newCachedThreadPool(Thread.ofPlatform().daemon().name("review-", 0).factory());
  private final Semaphore free = new Semaphore(MAX_CONCURRENT);
  private final Duration limit;
  private volatile long lastStart = System.nanoTime();

  /**
   * Creates the executor.
   *
   * @param limit the timeout of one review, from when it starts
   */
  ReviewExecutor(Duration limit) {
    this.limit = limit;
  }

  /**
   * Runs a review. Returns HTTP 429 if it cannot start or does not finish in time.
   *
   * @param afterwards runs once, when the review has ended or was not started
   */
  HttpReply execute(Supplier<HttpReply> review, Runnable afterwards) {
    try {
      if (free.tryAcquire(QUEUE_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
        return await(begin(review, afterwards));
      }
      afterwards.run();
      return HttpReply.error(429, "too many concurrent requests; try again");
    } catch (InterruptedException shuttingDown) {
      Thread.currentThread().interrupt();
      afterwards.run();
      return shuttingDown();
    }
  }

  /** Returns whether every thread has been busy with one review for ten times its timeout. */
  boolean isStuck() {
    return free.availablePermits() == 0 && System.nanoTime() - lastStart > 10 * limit.toNanos();
  }

  private Future<HttpReply> begin(Supplier<HttpReply> review, Runnable afterwards) {
    lastStart = System.nanoTime();
    return threads.submit(
        () -> {
          try {
            return review.get();
          } finally {
            free.release();
            afterwards.run();
          }
        });
  }

  private HttpReply await(Future<HttpReply> review) {
    try {
      return review.get(limit.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException slow) {
      review.cancel(true);
      return HttpReply.error(
          429, "the review did not finish within " + limit.toSeconds() + " s; try again");
    } catch (InterruptedException shuttingDown) {
      Thread.currentThread().interrupt();
      return shuttingDown();
    } catch (ExecutionException e) {
      throw new IllegalStateException(e.getCause());
    }
  }

  private static HttpReply shuttingDown() {
    return HttpReply.error(429, "the server is shutting down; try again");
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
