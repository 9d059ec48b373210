package io.acko.domain.status;

import io.acko.domain.spec.BackupId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The status of an AerospikeBackupSchedule.
 *
 * <p>A schedule creates backups and deletes old ones, which is called retention. A backup that may
 * lack records is unconfirmed ({@link UnconfirmedBackup}), and causes no older backup to be
 * deleted.
 *
 * @param conditions {@code Ready} and {@code Stalled}. {@code Ready} is false if a backup is
 *     overdue or cannot run, or if the last backup or the retention has failed
 * @param attempts the retention's Jobs
 * @param lastScheduleTime the scheduled time of the last backup that was created
 * @param nextScheduleTime empty while the schedule is suspended or invalid
 * @param lastSuccessfulTime the start time of the newest completed backup
 * @param retentionAppliedFor identifies the newest backup and the spec for which the retention has
 *     been applied
 * @param pendingDeletions the backups that the retention has selected and not yet deleted
 * @param unconfirmed the cluster's newest backup in the store, if it is unconfirmed
 * @param kept the backups in the state {@link BackupState#KEPT}, which the retention must keep
 *     until a later backup is confirmed. If there are many, only the newest are listed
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
