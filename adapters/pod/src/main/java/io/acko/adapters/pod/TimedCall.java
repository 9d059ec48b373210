package io.acko.adapters.pod;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Limits the wait for a call that has no timeout of its own, and that nothing can interrupt. */
final class TimedCall {
  private TimedCall() {}

  /**
   * Runs the call in a thread of its own, which does not keep the process alive.
   *
   * @param otherwise the result if the call has not returned in time
   * @param whenLate gets a result that has come too late, to free what it holds
   */
  static <T> T run(Supplier<T> call, Duration within, T otherwise, Consumer<T> whenLate) {
    CompletableFuture<T> outcome = new CompletableFuture<>();
    // A native call that hangs would keep the carrier of a virtual thread, and there may be one.
    Thread.ofPlatform()
        .daemon()
        .start(
            () -> {
              T result = call.get();
              if (!outcome.complete(result)) {
                whenLate.accept(result);
              }
            });
    try {
      return outcome.get(within.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException | TimeoutException _) {
      // The call can still end before the next line, and then its result counts.
    }
    outcome.complete(otherwise);
    return outcome.join();
  }
}
