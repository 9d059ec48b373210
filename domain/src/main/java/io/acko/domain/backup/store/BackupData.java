package io.acko.domain.backup.store;

import io.acko.domain.json.ImmutableSortedMap;
import io.acko.domain.spec.BackupId;
import io.acko.domain.status.BackupSummary;
import java.util.List;
import java.util.SortedMap;
import java.util.stream.Stream;

/**
 * What a Job has measured of the data that it backed up.
 *
 * @param sizeBytes the size of the compressed files
 * @param indexes the server's answer to {@code sindex-list}
 * @param checksums the SHA-256 of each data file in hex, by its path in the backup's directory
 * @param warnings what the backup lacks
 */
public record BackupData(
    String serverVersion,
    long sizeBytes,
    List<Namespace> namespaces,
    String indexes,
    SortedMap<String, String> checksums,
    List<String> warnings) {

  /**
   * The counts of one namespace.
   *
   * @param dataBytes the storage that one replica of the records used in the cluster
   */
  public record Namespace(
      String name, long records, long indexes, long udfs, long files, long dataBytes) {}

  public BackupData {
    namespaces = List.copyOf(namespaces);
    checksums = ImmutableSortedMap.copyOf(checksums);
    warnings = List.copyOf(warnings);
  }

  /** Returns the number of records of a namespace; 0 if the backup lacks it. */
  public long records(String namespace) {
    return namespaces.stream()
        .filter(one -> one.name().equals(namespace))
        .mapToLong(Namespace::records)
        .sum();
  }

  /** Returns what a status shows of the backup, without its location. */
  public BackupSummary summary(BackupId id, List<String> moreWarnings) {
    return new BackupSummary(
        id,
        /* location= */ "",
        serverVersion,
        namespaces.stream().mapToLong(Namespace::records).sum(),
        sizeBytes,
        namespaces.stream()
            .map(one -> new BackupSummary.Namespace(one.name(), one.records(), one.dataBytes()))
            .toList(),
        Stream.concat(warnings.stream(), moreWarnings.stream()).toList());
  }
}
