package io.acko.domain.backup;

import io.acko.domain.observation.BackupResource;
import io.acko.domain.plan.Requeue;
import io.acko.domain.status.BackupPhase;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The newest backup with the settings of a schedule, while it is pending or running.
 *
 * <p>A backup can be retried for hours before its phase becomes {@code Failed}. This class detects
 * earlier that the backup cannot run, so that the schedule can report the problem.
 */
record UnfinishedBackup(BackupResource.Backup backup, Instant now) {

  /**
   * How long a Job may be unable to start before the schedule reports the problem. This leaves time
   * for an autoscaler to add a Kubernetes node, or for a volume to be attached.
   */
  private static final Duration START_GRACE = Duration.ofMinutes(5);

  /** Why a backup cannot run. */
  record Obstacle(BackupReason reason, String message) {}

  /** Returns empty if there is no backup, or the newest backup has ended. */
  static Optional<UnfinishedBackup> of(List<BackupResource.Backup> backups, Instant now) {
    List<BackupPhase> unfinished = List.of(BackupPhase.PENDING, BackupPhase.RUNNING);
    return backups.stream()
        .max(BackupResource.OLDEST_FIRST)
        .filter(backup -> unfinished.contains(backup.status().phase()))
        .map(backup -> new UnfinishedBackup(backup, now));
  }

  /**
   * Returns why the backup cannot run. The result is empty unless one of these is true:
   *
   * <ul>
   *   <li>More than one attempt has failed.
   *   <li>One attempt has failed, and the backup is pending although it is older than {@link
   *       #START_GRACE}.
   *   <li>The backup's Job has been unable to start for {@link #START_GRACE}.
   * </ul>
   */
  Optional<Obstacle> obstacle() {
    String subject = "AerospikeBackup " + backup.metadata().name();
    boolean failing =
        backup.attempts().breaker().state().failures() > 1 || waitsAfterALongAttempt();
    if (cannotStart() && (failing || !now.isBefore(endOfGrace()))) {
      return Optional.of(
          new Obstacle(BackupReason.JOB_CANNOT_START, subject + backup.status().detail()));
    }
    if (failing) {
      return Optional.of(
          new Obstacle(
              BackupReason.RETRY_PENDING,
              subject + " is being retried" + backup.status().detail()));
    }
    return Optional.empty();
  }

  /**
   * Schedules a reconcile for the end of the grace period. The status of a backup does not change
   * while its Job cannot start, so no event arrives.
   */
  Requeue requeue() {
    return cannotStart() && now.isBefore(endOfGrace())
        ? Requeue.at(endOfGrace())
        : Requeue.ON_CHANGE;
  }

  private boolean cannotStart() {
    return isPending() && backup.attempts().activeJob().isPresent();
  }

  private Instant endOfGrace() {
    return backup.status().startTime().orElse(backup.metadata().created()).plus(START_GRACE);
  }

  /**
   * Returns whether a backup has failed once and is still pending after the grace period. That
   * happens, for example, when its first Job never started. Without this check, the schedule would
   * become {@code Ready} again while the backup waits for its second Job.
   */
  private boolean waitsAfterALongAttempt() {
    return isPending()
        && !backup.attempts().breaker().isClean()
        && !now.isBefore(backup.metadata().created().plus(START_GRACE));
  }

  private boolean isPending() {
    return backup.status().phase() == BackupPhase.PENDING;
  }
}
