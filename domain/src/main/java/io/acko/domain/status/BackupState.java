package io.acko.domain.status;

import io.acko.domain.json.ApiEnum;

/**
 * Whether a stored backup can be trusted. A backup that was taken after a data loss, for example,
 * completes normally but lacks records. Only a good backup is chosen for a restore automatically.
 * Also, only a good backup allows older backups to be deleted.
 */
public enum BackupState implements ApiEnum {
  GOOD("it is the first backup, its data follows from a good backup, or the user has confirmed it"),
  KEPT("it is the last good backup from before the number of records dropped and then recovered"),
  SUPERSEDED(
      "a later backup was confirmed, or this backup lacked records or bins and a later backup is good again"),
  NEW_CLUSTER("the cluster was created again and has not restored the last good backup"),
  LOSS_REPORTED("the cluster may have lost records since the last good backup"),
  RECORDS_DROPPED(
      "a namespace has fewer records than in an earlier backup, and the drop exceeds the schedule's retention.maxRecordDropPercent"),
  BINS_MISSING("it lacks bins that the backup tool absctl cannot read"),
  PREVIOUS_UNREADABLE("it must be compared with an earlier backup, which is unreadable or gone"),
  DIVERGED("its data follows from an older backup, and not from the backup that was confirmed"),
  DAMAGED("its manifest is missing or does not match its own checksum"),
  NEWER_FORMAT("its manifest has a format that only a newer operator can read"),
  DATED_IN_FUTURE("it is dated in the future");

  private final String cause;

  BackupState(String cause) {
    this.cause = cause;
  }

  /** Returns why a backup has this state, as a clause that can follow "because". */
  public String cause() {
    return cause;
  }

  /** Returns whether the data of the backup is considered correct. */
  public boolean isGood() {
    return this == GOOD || this == KEPT;
  }

  /** Returns whether nothing is known about the data of the backup. */
  public boolean isUnreadable() {
    return this == DAMAGED || this == NEWER_FORMAT;
  }
}
