package io.acko.domain.status;

import io.acko.domain.spec.BackupId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The status of an AerospikeBackupSchedule.
 *
 * @param conditions {@code Ready}, which is false while a backup is overdue or cannot run, or the
 *     last backup or the retention has failed, and {@code Stalled}
 * @param attempts the retention's Jobs
 * @param lastScheduleTime the scheduled time of the last backup that was created
 * @param nextScheduleTime empty while the schedule is suspended or invalid
 * @param lastSuccessfulTime the start time of the newest completed backup
 * @param retentionAppliedFor identifies the newest backup and the spec for which the retention has
 *     been applied
 * @param pendingDeletions the backups that the retention has selected and not yet deleted
 * @param unconfirmed the newest backup of the cluster in the store, unless it is good
 * @param kept the newest of the backups that stay until a later one is confirmed
 */
public record BackupScheduleStatus(
    long observedGeneration,
    List<Condition> conditions,
    JobAttempts attempts,
    Optional<Instant> lastScheduleTime,
    Optional<Instant> nextScheduleTime,
    Optional<Instant> lastSuccessfulTime,
    Optional<String> retentionAppliedFor,
    List<BackupId> pendingDeletions,
    Optional<UnconfirmedBackup> unconfirmed,
    List<BackupId> kept) {

  /** The status of a schedule that has not been reconciled. */
  public static final BackupScheduleStatus NONE =
      new BackupScheduleStatus(
          0,
          List.of(),
          JobAttempts.NONE,
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          List.of(),
          Optional.empty(),
          List.of());

  public BackupScheduleStatus {
    conditions = List.copyOf(conditions);
    pendingDeletions = List.copyOf(pendingDeletions);
    kept = List.copyOf(kept);
  }
}
