package io.acko.application.queue;

import io.acko.application.port.runtime.ReconcileExecutor;
import io.acko.application.port.runtime.TimeSource;
import io.acko.application.reconcile.InternalFailureMapper;
import io.acko.application.usecase.ReconcileBackup;
import io.acko.domain.observation.BackupResource;
import io.acko.domain.plan.Requeue;
import io.acko.domain.plan.Retry;
import io.acko.domain.plan.RetrySchedule;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.spec.BackupKey;
import io.acko.domain.spec.ClusterKey;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * Starts the reconciles of backups, restores and schedules when they are due. This loop does not
 * share a queue with the {@link ReconcileLoop}, so its work never delays the reconcile of a
 * cluster.
 */
public final class BackupLoop extends WorkLoop<BackupKey> {

  private static final Duration SPACING = Duration.ofMillis(250);

  private final ReconcileBackup reconcile;

  private final BiConsumer<BackupKey, String> problems;

  private final Map<BackupKey, Retry> retries = new TreeMap<>();

  /**
   * Creates a loop.
   *
   * @param executor must not be shared with another loop, because an executor has only one timer
   * @param problems receives the failed API requests and unexpected exceptions, for the log
   */
  public BackupLoop(
      ReconcileBackup reconcile,
      ReconcileExecutor executor,
      TimeSource time,
      BiConsumer<BackupKey, String> problems) {
    super(executor, time, SPACING);
    this.reconcile = reconcile;
    this.problems = problems;
  }

  /**
   * Enqueues a resource that was added, changed or deleted, and also the resources that this change
   * can affect.
   */
  public void changed(BackupResource resource) {
    changed(resource.metadata().key());
    reconcile.affectedBy(resource).forEach(this::changed);
  }

  @Override
  void start(BackupKey key) {
    executor.start(
        new ClusterKey(key.namespace(), key.name()),
        () -> requeue(key, run(key), /* forget= */ true));
  }

  /**
   * Runs one reconcile. An unexpected exception leads to a retry, so that a bug cannot stop the
   * reconciliation of a resource permanently.
   */
  private Requeue run(BackupKey key) {
    try {
      return switch (reconcile.run(key)) {
        case ReconcileBackup.Finished(Requeue requeue) -> succeeded(key, requeue);
        case ReconcileBackup.Interrupted(StepOutcome outcome) ->
            backOff(key, outcome, RetrySchedule.URGENT);
      };
    } catch (RuntimeException | StackOverflowError | LinkageError error) {
      return backOff(key, InternalFailureMapper.of(error.toString()), RetrySchedule.SLOW);
    }
  }

  private synchronized Requeue succeeded(BackupKey key, Requeue requeue) {
    retries.remove(key);
    return requeue;
  }

  private synchronized Requeue backOff(BackupKey key, StepOutcome outcome, RetrySchedule schedule) {
    outcome.countedFailure().ifPresent(failure -> problems.accept(key, failure.message()));
    Retry next =
        retries.getOrDefault(key, Retry.NONE).next(outcome, schedule, key.toString(), time.now());
    retries.put(key, next);
    return Requeue.at(next.dueAt());
  }
}
