package io.acko.domain.backup.job;

import io.acko.domain.failure.Failure;
import io.acko.domain.spec.BackupId;
import io.acko.domain.status.BackupSummary;
import io.acko.domain.status.UnconfirmedBackup;
import java.util.List;
import java.util.Optional;

/** How a Job ended. */
public sealed interface JobResult {

  /** The files are validated and the manifest is in the store. */
  record BackedUp(BackupSummary backup) implements JobResult {}

  /** Like {@link BackedUp}, but the backup lacks bins whose loss the user has not accepted. */
  record BinsMissing(BackupSummary backup) implements JobResult {}

  /** The manifest was read. The files have not been verified yet. */
  record Found(BackupSummary backup) implements JobResult {}

  /** The store answered, and it has no complete backup at the destination. */
  record NoBackup() implements JobResult {}

  /** Every record of the backup was written, had expired or already existed. */
  record Restored(List<RestoredNamespace> namespaces, List<String> warnings) implements JobResult {}

  /**
   * The counts of one namespace. Their sum is the number of selected records.
   *
   * @param expired records whose TTL has ended since the backup
   * @param existed records that were kept, because the namespace already had them
   */
  record RestoredNamespace(String name, long written, long expired, long existed) {}

  /**
   * The backups of a schedule that its retention may delete. {@code BackupState} explains when a
   * backup is good, superseded or kept.
   *
   * @param completeCount the number of these backups, including the backups that are not listed
   * @param complete these backups in the order of deletion: first the superseded backups, then the
   *     good ones, each oldest first. The end of the list may be cut off, because the result must
   *     fit into a container's termination message
   * @param unconfirmed the newest backup of the cluster, if that backup is not good
   * @param kept backups that the retention must keep until the user confirms a later backup. Only
   *     the newest are listed
   */
  record Listed(
      int completeCount,
      List<BackupId> complete,
      Optional<UnconfirmedBackup> unconfirmed,
      List<BackupId> kept)
      implements JobResult {}

  /**
   * The newest backups in the store.
   *
   * @param count the number of backups, including older backups that did not fit into the rows
   * @param rows one row per backup, newest first: its ID, cluster, state, the cluster in which its
   *     data originated, and the number of records
   */
  record Described(int count, List<List<String>> rows) implements JobResult {}

  /**
   * The backups are deleted, except for the skipped ones. The skipped backups must stay, because
   * the store has changed since they were selected.
   */
  record Deleted(List<BackupId> skipped) implements JobResult {}

  /** The attempt failed. The reason says whether another attempt can succeed. */
  record Failed(Failure failure) implements JobResult {}
}
