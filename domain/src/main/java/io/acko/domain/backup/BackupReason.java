package io.acko.domain.backup;

/** The reasons in the conditions of backups, restores and schedules, other than failures. */
public enum BackupReason {
  CLUSTER_NOT_FOUND("ClusterNotFound"),
  WAITING_FOR_CLUSTER("WaitingForCluster"),
  WAITING_FOR_BACKUP("WaitingForBackup"),
  WAITING_FOR_RESTORE("WaitingForRestore"),
  WAITING_FOR_JOB("WaitingForJob"),
  RETRY_PENDING("RetryPending"),
  JOB_RUNNING("JobRunning"),
  BACKUP_FOUND("BackupFound"),
  BACKED_UP("BackedUp"),
  RESTORED("Restored"),
  NO_BACKUP_FOUND("NoBackupFound"),
  SCHEDULED("Scheduled"),
  SUSPENDED("Suspended"),
  BACKUP_FAILED("BackupFailed"),
  BACKUP_OVERDUE("BackupOverdue"),
  BACKUP_UNCONFIRMED("BackupUnconfirmed"),
  COMPLETED_WITH_WARNINGS("CompletedWithWarnings"),
  JOB_CANNOT_START("JobCannotStart"),
  RETENTION_APPLIED("RetentionApplied"),
  RETENTION_FAILED("RetentionFailed");

  private final String text;

  BackupReason(String text) {
    this.text = text;
  }

  /** Returns the name used in the Kubernetes API. */
  public String text() {
    return text;
  }
}
