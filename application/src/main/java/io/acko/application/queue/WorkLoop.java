package io.acko.application.queue;

import io.acko.application.port.runtime.ReconcileExecutor;
import io.acko.application.port.runtime.ReconcileExecutor.WorkQueueState;
import io.acko.application.port.runtime.TimeSource;
import io.acko.domain.plan.Requeue;
import java.time.Duration;
import java.time.Instant;

/**
 * Starts the reconciles of one kind of resource when they are due. While the executor is saturated,
 * due resources stay in the queue, where their changes are coalesced and their delay is measured.
 */
public abstract sealed class WorkLoop<K extends Comparable<K>> permits ReconcileLoop, BackupLoop {
  final ReconcileExecutor executor;
  final TimeSource time;
  private final WorkQueue<K> queue;
  private boolean stopped;

  WorkLoop(ReconcileExecutor executor, TimeSource time, Duration spacing) {
    this.executor = executor;
    this.time = time;
    this.queue = new WorkQueue<>(spacing);
  }

  /** Passes a reconcile to the executor. The reconcile must end with a call of {@link #requeue}. */
  abstract void start(K key);

  /** Starts the polls that are due between reconciles, and returns when the next ones are due. */
  Requeue startPolls(Instant now) {
    return Requeue.ON_CHANGE;
  }

  /** Enqueues a resource that was added or has changed. */
  public synchronized void changed(K key) {
    queue.changed(key, time.now());
    dispatch();
  }

  /** Enqueues a resource without the debounce delay, after this replica has become the leader. */
  public synchronized void enqueueNow(K key) {
    queue.enqueueNow(key, time.now());
    dispatch();
  }

  /** Starts no further reconciles. Running ones complete. */
  public synchronized void stop() {
    stopped = true;
  }

  /** Returns a snapshot of the queue. */
  public synchronized WorkQueueState queueState() {
    return queue.state(time.now());
  }

  /** Ends a reconcile; {@code forget} drops the resource from the queue unless it is due again. */
  synchronized void requeue(K key, Requeue requeue, boolean forget) {
    queue.finished(key, requeue, time.now());
    if (forget) {
      queue.forget(key);
    }
    dispatch();
  }

  private synchronized void dispatch() {
    if (!stopped) {
      Instant now = time.now();
      queue.startDue(executor, now, this::start);
      queue.wakeUp(startPolls(now), now).ifPresent(at -> executor.wakeAt(at, this::dispatch));
    }
  }
}
