package io.acko.domain.spec;

import java.util.Optional;
import java.util.stream.Stream;

/** The kinds of custom resource for backup and restore. */
public enum BackupKind {
  BACKUP("AerospikeBackup", "aerospikebackups"),
  RESTORE("AerospikeRestore", "aerospikerestores"),
  SCHEDULE("AerospikeBackupSchedule", "aerospikebackupschedules");

  /** The API version of all three kinds. */
  public static final String API_VERSION = "acko.io/v1alpha1";

  private final String kind;
  private final String plural;

  BackupKind(String kind, String plural) {
    this.kind = kind;
    this.plural = plural;
  }

  /** Returns the constant with this value of {@code kind}. */
  public static Optional<BackupKind> of(String kind) {
    return Stream.of(values()).filter(one -> one.kind.equals(kind)).findAny();
  }

  public String kind() {
    return kind;
  }

  public String plural() {
    return plural;
  }
}
