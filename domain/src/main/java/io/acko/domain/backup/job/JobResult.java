package io.acko.domain.backup.job;

import io.acko.domain.failure.Failure;
import io.acko.domain.spec.BackupId;
import io.acko.domain.status.BackupSummary;
import java.util.List;

/** How a Job ended. */
public sealed interface JobResult {

  /** The files are validated and the manifest is in the store. */
  record BackedUp(BackupSummary backup) implements JobResult {}

  /** The manifest was read. The files have not been verified yet. */
  record Found(BackupSummary backup) implements JobResult {}

  /** The store answered, and it has no complete backup at the destination. */
  record NoBackup() implements JobResult {}

  /** Every record of the backup was written, had expired or already existed. */
  record Restored(List<RestoredNamespace> namespaces) implements JobResult {
    public Restored {
      namespaces = List.copyOf(namespaces);
    }
  }

  /**
   * The counts of one namespace. Their sum is the number of records in the manifest.
   *
   * @param expired records whose TTL has ended since the backup
   * @param existed records that were kept, because the namespace already had them
   */
  record RestoredNamespace(String name, long written, long expired, long existed) {}

  /**
   * The backups of a schedule, oldest first. A termination message is limited to 4 KiB, so the
   * lists may lack the newer entries.
   *
   * @param completeCount the number of complete backups, including those that are not listed
   * @param incomplete directories without a manifest that are older than the newest complete
   *     backup: failed attempts and interrupted deletions
   */
  record Listed(int completeCount, List<BackupId> complete, List<BackupId> incomplete)
      implements JobResult {
    public Listed {
      complete = List.copyOf(complete);
      incomplete = List.copyOf(incomplete);
    }
  }

  /** None of the backups is in the store any more. */
  record Deleted() implements JobResult {}

  /** The attempt failed. The reason says whether another attempt can succeed. */
  record Failed(Failure failure) implements JobResult {}
}
