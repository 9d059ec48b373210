package io.acko.domain.admission.rules;

import io.acko.domain.json.ApiEnum;
import io.acko.domain.spec.BackupKind;

/** The resource kinds that admission validates. */
public enum ValidatedResourceKind implements ApiEnum {
  CLUSTER("AerospikeCluster"),
  TEMPLATE("AerospikeClusterTemplate"),
  BACKUP(BackupKind.BACKUP.kind()),
  RESTORE(BackupKind.RESTORE.kind()),
  SCHEDULE(BackupKind.SCHEDULE.kind());

  private final String text;

  ValidatedResourceKind(String text) {
    this.text = text;
  }

  /** Returns the constant for a backup, restore or schedule. */
  public static ValidatedResourceKind of(BackupKind kind) {
    return switch (kind) {
      case BACKUP -> BACKUP;
      case RESTORE -> RESTORE;
      case SCHEDULE -> SCHEDULE;
    };
  }

  /** Returns the value of {@code kind} in the API. */
  @Override
  public String text() {
    return text;
  }
}
