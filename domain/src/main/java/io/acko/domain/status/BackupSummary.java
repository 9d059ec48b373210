package io.acko.domain.status;

import io.acko.domain.spec.BackupId;
import java.util.List;

/**
 * {@code status.backup}: a complete backup in the store, as its manifest describes it.
 *
 * @param location the URL of its directory; empty in the result of a Job
 * @param sizeBytes the size of the compressed files
 * @param warnings what the backup lacks, and whether this backup or a newer one is suspected of
 *     missing records
 */
public record BackupSummary(
    BackupId id,
    String location,
    String serverVersion,
    long records,
    long sizeBytes,
    List<Namespace> namespaces,
    List<String> warnings) {

  /**
   * What the backup contains of one namespace.
   *
   * @param dataBytes the storage that one replica of the records used in the cluster
   */
  public record Namespace(String name, long records, long dataBytes) {}

  public BackupSummary {
    namespaces = List.copyOf(namespaces);
  }

  public BackupSummary withLocation(String url) {
    return new BackupSummary(id, url, serverVersion, records, sizeBytes, namespaces, warnings);
  }
}
