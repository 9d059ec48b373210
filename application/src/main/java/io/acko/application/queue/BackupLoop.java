package io.acko.application.queue;

import io.acko.application.port.runtime.ReconcileExecutor;
import io.acko.application.port.runtime.ReconcileListener;
import io.acko.application.port.runtime.TimeSource;
import io.acko.application.usecase.ReconcileBackup;
import io.acko.domain.breaker.Backoff;
import io.acko.domain.observation.BackupResource;
import io.acko.domain.plan.Requeue;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.spec.BackupKey;
import io.acko.domain.spec.BackupKind;
import io.acko.domain.spec.ClusterKey;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * Starts the reconciles of backups, restores and schedules when they are due. It is separate from
 * the {@link ReconcileLoop}, so that they never delay the reconcile of a cluster.
 */
public final class BackupLoop {

  private static final Duration SPACING = Duration.ofMillis(250);

  /** For reconciles whose failure could not be stored in a circuit breaker. */
  private static final Backoff RETRY = new Backoff(SPACING, Duration.ofMinutes(1));

  private final ReconcileBackup reconcile;
  private final ReconcileExecutor executor;
  private final TimeSource time;
  private final BiConsumer<BackupKey, String> problems;
  private final WorkQueue<BackupKey> queue = new WorkQueue<>(SPACING);
  private final Map<BackupKey, Integer> interruptions = new TreeMap<>();
  private boolean stopped;

  /**
   * Creates a loop.
   *
   * @param executor must not be shared with another loop, because it has one timer
   * @param problems receives the failed API requests and unexpected exceptions, for the log
   */
  public BackupLoop(
      ReconcileBackup reconcile,
      ReconcileExecutor executor,
      TimeSource time,
      BiConsumer<BackupKey, String> problems) {
    this.reconcile = reconcile;
    this.executor = executor;
    this.time = time;
    this.problems = problems;
  }

  /** Enqueues a resource that was added, changed or deleted, and the schedule of a backup. */
  public synchronized void changed(BackupResource resource) {
    BackupKey key = resource.metadata().key();
    queue.changed(key, time.now());
    if (resource instanceof BackupResource.Backup backup) {
      backup
          .scheduleName()
          .ifPresent(
              name ->
                  queue.changed(
                      new BackupKey(BackupKind.SCHEDULE, key.namespace(), name), time.now()));
    }
    dispatch();
  }

  /** Starts no further reconciles. Running ones complete. */
  public synchronized void stop() {
    stopped = true;
  }

  private synchronized void dispatch() {
    if (stopped) {
      return;
    }
    Instant now = time.now();
    queue.startDue(
        executor,
        now,
        key ->
            executor.start(
                new ClusterKey(key.namespace(), key.name()), () -> ended(key, run(key))));
    queue.wakeUp(Requeue.ON_CHANGE, now).ifPresent(at -> executor.wakeAt(at, this::dispatch));
  }

  /** An unexpected exception must not stop the reconciliation of a resource permanently. */
  private Optional<ReconcileBackup.Result> run(BackupKey key) {
    try {
      return Optional.of(reconcile.run(key));
    } catch (RuntimeException | StackOverflowError | LinkageError error) {
      problems.accept(key, ReconcileListener.ReconcileReport.INTERNAL_ERROR + error);
      return Optional.empty();
    }
  }

  private synchronized void ended(BackupKey key, Optional<ReconcileBackup.Result> result) {
    Requeue requeue =
        result
            .map(one -> requeue(key, one))
            .orElseGet(() -> Requeue.at(time.now().plus(RETRY.cap())));
    queue.finished(key, requeue, time.now());
    queue.forget(key);
    dispatch();
  }

  private Requeue requeue(BackupKey key, ReconcileBackup.Result result) {
    return switch (result) {
      case ReconcileBackup.Finished(Requeue requeue) -> {
        interruptions.remove(key);
        yield requeue;
      }
      case ReconcileBackup.Interrupted(StepOutcome outcome) -> {
        outcome.countedFailure().ifPresent(failure -> problems.accept(key, failure.message()));
        Duration backoff =
            RETRY.jittered(interruptions.merge(key, 1, Integer::sum), key.toString());
        yield Requeue.at(time.now().plus(outcome.retryAfter().orElse(backoff)));
      }
    };
  }
}
