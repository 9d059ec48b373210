package io.acko.adapters.testkit.apiclient;

import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Queues the client's tasks and runs them on the simulation thread. */
public final class QueuedExecutor implements Executor {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private final LinkedBlockingDeque<Runnable> tasks = new LinkedBlockingDeque<>();

  @Override
  public void execute(Runnable task) {
    tasks.add(task);
  }

  /** Runs tasks until the queue is empty. */
  public void run() {
    for (Runnable task = tasks.poll(); task != null; task = tasks.poll()) {
      task.run();
    }
  }

  /** Runs tasks, including those submitted by the client's timers, until the condition is true. */
  public void runUntil(BooleanSupplier condition) {
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    run();
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() > deadline) {
        throw new IllegalStateException("the client did not reconnect");
      }
      next();
      run();
    }
  }

  private void next() {
    try {
      Runnable task = tasks.poll(5, TimeUnit.MILLISECONDS);
      if (task != null) {
        task.run();
      }
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted", stopped);
    }
  }
}
