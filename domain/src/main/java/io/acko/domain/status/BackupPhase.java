package io.acko.domain.status;

import io.acko.domain.json.ApiEnum;

/** The value of {@code status.phase} of a backup or restore. */
public enum BackupPhase implements ApiEnum {
  /** Waits for the cluster, for another backup or restore, or for the next attempt. */
  PENDING,
  /** A Job reads or writes the cluster's records. */
  RUNNING,
  COMPLETED,
  /**
   * The operator has stopped retrying. A spec change or the force annotation starts a new attempt.
   */
  FAILED;

  /** Parses a phase. Returns {@link #PENDING} for unknown text. */
  public static BackupPhase of(String text) {
    return ApiEnum.parse(values(), text).orElse(PENDING);
  }
}
