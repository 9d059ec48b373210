package io.acko.domain.backup.job;

import io.acko.domain.spec.BackupDestination;
import io.acko.domain.spec.BackupId;
import io.acko.domain.status.BackupSummary;
import java.util.List;

/**
 * The summary of a complete backup's manifest.
 *
 * @param sizeBytes the size of the compressed files
 */
public record StoredBackup(
    BackupId id, String serverVersion, long sizeBytes, List<Namespace> namespaces) {

  /**
   * What the backup contains of one namespace.
   *
   * @param dataBytes the storage that one replica of the records used in the cluster
   * @param indexes the number of secondary index definitions
   */
  public record Namespace(String name, long records, long dataBytes, long indexes) {}

  public StoredBackup {
    namespaces = List.copyOf(namespaces);
  }

  /** Returns the number of records in all namespaces. */
  private long records() {
    return namespaces.stream().mapToLong(Namespace::records).sum();
  }

  /** Returns the backup as a status shows it. */
  public BackupSummary summary(BackupDestination destination) {
    return new BackupSummary(
        id,
        destination.url(id),
        serverVersion,
        records(),
        sizeBytes,
        namespaces.stream()
            .map(one -> new BackupSummary.Namespace(one.name(), one.records(), one.dataBytes()))
            .toList());
  }
}
