package io.acko.application.queue;

import io.acko.application.port.runtime.ReconcileExecutor;
import io.acko.application.port.runtime.ReconcileListener;
import io.acko.application.port.runtime.TimeSource;
import io.acko.application.reconcile.ReconcileMemory;
import io.acko.application.reconcile.ReconcileRunResult;
import io.acko.application.usecase.ReconcileCluster;
import io.acko.domain.disruption.ReconcileDelays;
import io.acko.domain.spec.ClusterKey;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Starts passes when they are due.
 *
 * <p>Every cluster has its own pass in flight and none waits for another's, so one whose servers do
 * not answer holds nobody up.
 */
public final class ReconcileLoop {
  /**
   * A wait is over when the clock says so: one that was set forward meanwhile is noticed by then.
   */
  static final Duration CLOCK_WATCH = Duration.ofMinutes(1);

  private final ReconcileCluster reconcile;
  private final ReconcileExecutor execution;
  private final TimeSource time;
  private final ReconcileListener journal;
  private final WorkQueue queue;
  private final Map<ClusterKey, ReconcileMemory> memories = new TreeMap<>();
  private boolean stopped;

  /** Creates a loop with the default delays. */
  public ReconcileLoop(
      ReconcileCluster reconcile,
      ReconcileExecutor execution,
      TimeSource time,
      ReconcileListener journal) {
    this(reconcile, execution, time, journal, ReconcileDelays.DEFAULT);
  }

  public ReconcileLoop(
      ReconcileCluster reconcile,
      ReconcileExecutor execution,
      TimeSource time,
      ReconcileListener journal,
      ReconcileDelays delays) {
    this.queue = new WorkQueue(delays.pollInterval());
    this.reconcile = reconcile;
    this.execution = execution;
    this.time = time;
    this.journal = journal;
  }

  /** Something about a cluster changed, or it is seen for the first time. */
  public synchronized void changed(ClusterKey key) {
    queue.changed(key, time.now());
    dispatch();
  }

  /** A cluster that has waited for this process to lead: there is nothing more to gather. */
  public synchronized void takeUp(ClusterKey key) {
    queue.dueAtOnce(key, time.now());
    dispatch();
  }

  /** Starts no more passes; those under way go on to their end. */
  public synchronized void stop() {
    stopped = true;
  }

  /** How the queue stands. */
  public synchronized WorkQueueState queueState() {
    return queue.state(time.now());
  }

  /** How a pass of a cluster is to begin. */
  public synchronized ReconcileMemory memoryOf(ClusterKey key) {
    return memories.getOrDefault(key, ReconcileMemory.EMPTY);
  }

  /** Takes the end of a pass that was started. */
  public void ended(ClusterKey key, ReconcileRunResult end) {
    boolean gone =
        end.finish().report().decision().isEmpty() && end.finish().requeue().at().isEmpty();
    synchronized (this) {
      memories.put(key, end.memory());
      queue.finished(key, end.finish().requeue(), time.now());
      if (gone) {
        memories.remove(key);
        queue.forget(key);
      }
      dispatch();
    }
    journal.passed(end.finish().report());
    if (gone) {
      journal.forgotten(key);
    }
  }

  private synchronized void dispatch() {
    if (stopped) {
      return;
    }
    Instant now = time.now();
    Optional<ClusterKey> due = queue.take(now);
    while (due.isPresent()) {
      ClusterKey key = due.get();
      execution.start(key, () -> ended(key, reconcile.run(key, memoryOf(key))));
      due = queue.take(now);
    }
    Instant nextLook = now.plus(CLOCK_WATCH);
    queue
        .nextDue()
        .map(at -> at.isAfter(nextLook) ? nextLook : at)
        .ifPresent(at -> execution.wakeAt(at, this::dispatch));
  }
}
