package io.acko.domain.backup.job;

import io.acko.domain.spec.BackupDestination;
import io.acko.domain.spec.BackupId;
import io.acko.domain.status.BackupSummary;
import java.util.List;

/**
 * A complete backup as a Job reports it. {@link #summary} adds its location, which follows from the
 * spec.
 *
 * @param sizeBytes the size of the compressed files
 */
public record StoredBackup(
    BackupId id, String serverVersion, long sizeBytes, List<BackupSummary.Namespace> namespaces) {

  public StoredBackup {
    namespaces = List.copyOf(namespaces);
  }

  /** Returns the number of records in all namespaces. */
  private long records() {
    return namespaces.stream().mapToLong(BackupSummary.Namespace::records).sum();
  }

  /** Returns the backup as a status shows it. */
  public BackupSummary summary(BackupDestination destination) {
    return new BackupSummary(
        id, destination.url(id), serverVersion, records(), sizeBytes, namespaces);
  }
}
