package io.acko.domain.backup;

import io.acko.domain.json.ApiEnum;

/** The reasons in the conditions of backups, restores and schedules, other than failures. */
public enum BackupReason implements ApiEnum {
  CLUSTER_NOT_FOUND,
  WAITING_FOR_CLUSTER,
  WAITING_FOR_BACKUP,
  WAITING_FOR_RESTORE,
  WAITING_FOR_JOB,
  RETRY_PENDING,
  JOB_RUNNING,
  BACKUP_FOUND,
  BACKED_UP,
  RESTORED,
  NO_BACKUP_FOUND,
  SCHEDULED,
  SUSPENDED,
  BACKUP_FAILED,
  BACKUP_OVERDUE,
  BACKUP_UNCONFIRMED,
  COMPLETED_WITH_WARNINGS,
  JOB_CANNOT_START,
  RETENTION_APPLIED,
  RETENTION_FAILED;
}
