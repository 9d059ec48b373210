package io.acko.adapters.simulation.operator;

import io.acko.application.reconcile.IoRequest;
import io.acko.application.reconcile.IoResponse;
import io.acko.application.reconcile.ReconcileMemory;
import io.acko.application.reconcile.ReconcileRun;
import io.acko.application.reconcile.ReconcileRunResult;
import io.acko.domain.reconcile.ReconcilePlanner;
import io.acko.domain.spec.ClusterKey;
import java.lang.ref.Cleaner;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Semaphore;

/**
 * Runs a reconcile on a virtual thread, and suspends it at each request. That thread and the
 * simulation never run at the same time and exchange only values, so runs stay deterministic.
 */
final class SuspendedReconcile {
  /** Ends the thread of a reconcile whose process has crashed, or whose simulation is over. */
  private static final Cleaner ABANDONED = Cleaner.create();

  private final Exchange exchange;

  /** Where a reconcile has stopped. */
  sealed interface State {}

  record Requesting(IoRequest request) implements State {}

  record Ended(ReconcileRunResult result) implements State {}

  /** The reconcile threw an error that the operator does not catch. */
  record Failed(Throwable error) implements State {}

  /** Starts the reconcile. Call {@link #await} next. */
  SuspendedReconcile(
      ClusterKey key, ReconcilePlanner planner, ReconcileMemory memory, Instant now) {
    // The thread must not refer to this object, or this object would never be cleaned up.
    Exchange shared = new Exchange(now);
    ReconcileRun run = new ReconcileRun(key, planner, memory, shared::request, () -> shared.now);
    Thread thread =
        Thread.ofVirtual()
            .uncaughtExceptionHandler((_, error) -> shared.states.add(new Failed(error)))
            .start(() -> shared.states.add(new Ended(run.run())));
    ABANDONED.register(this, thread::interrupt);
    this.exchange = shared;
  }

  /** Waits until the reconcile has sent its next request or has ended. */
  State await() {
    return exchange.states.take();
  }

  /**
   * Continues the reconcile with a response that arrives at this time. Call {@link #await} next.
   */
  void respond(IoResponse response, Instant now) {
    exchange.now = now;
    exchange.responses.add(response);
  }

  /**
   * Passes values between the two threads. A blocking queue is not used, because it would make a
   * ForkJoinPool, such as JUnit's, start a thread for each wait.
   */
  private static final class Mailbox<T> {
    private final Queue<T> values = new ArrayDeque<>(1);
    private final Semaphore available = new Semaphore(0);

    void add(T value) {
      values.add(value);
      available.release();
    }

    T take() {
      try {
        available.acquire();
        return values.remove();
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
        throw new CancellationException("the simulation has ended");
      }
    }
  }

  private static final class Exchange {
    final Mailbox<State> states = new Mailbox<>();
    final Mailbox<IoResponse> responses = new Mailbox<>();
    Instant now;

    Exchange(Instant now) {
      this.now = now;
    }

    IoResponse request(IoRequest request) {
      states.add(new Requesting(request));
      return responses.take();
    }
  }
}
