package io.acko.bootstrap.lifecycle;

import io.acko.adapters.kubernetes.informer.ClusterWatch;
import io.acko.application.port.runtime.TimeSource;
import io.acko.application.queue.BackupLoop;
import io.acko.application.usecase.ReconcileBackup;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reconciles backups, restores and schedules while this process is the leader. */
public final class BackupController implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(BackupController.class);

  private final ClusterWatch watch;
  private final VirtualThreadReconcileExecutor executor;
  private final BackupLoop loop;
  private final AtomicBoolean leading = new AtomicBoolean();

  /**
   * @param executor used by this controller alone, which closes it
   */
  public BackupController(
      ReconcileBackup reconcile,
      ClusterWatch watch,
      VirtualThreadReconcileExecutor executor,
      TimeSource time) {
    this.watch = watch;
    this.executor = executor;
    this.loop =
        new BackupLoop(
            reconcile, executor, time, (key, problem) -> LOG.warn("{}: {}", key, problem));
  }

  /** Subscribes to changes. Call it before the watch starts. */
  void start() {
    watch.onBackupChange(
        resource -> {
          if (leading.get()) {
            loop.changed(resource);
          }
        });
  }

  /** Enqueues every resource, because the informers do not repeat earlier events. */
  void onLeadershipAcquired() {
    leading.set(true);
    watch.backups().forEach(loop::changed);
  }

  /** Returns whether the timer that starts due reconciles is running. */
  public boolean isAlive() {
    return executor.isAlive();
  }

  /** Starts no further reconciles. */
  void stop() {
    loop.stop();
  }

  /** Waits for running reconciles. Jobs continue, and the next leader reads their results. */
  @Override
  public void close() {
    executor.close();
  }
}
