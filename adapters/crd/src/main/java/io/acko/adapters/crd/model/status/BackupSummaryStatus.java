package io.acko.adapters.crd.model.status;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.acko.domain.spec.BackupId;
import io.acko.domain.status.BackupSummary;
import io.fabric8.generator.annotation.Min;
import java.util.List;

/**
 * A complete backup in the store, as its manifest describes it. A backup is called "unconfirmed" if
 * it may lack records of the last good backup, and the user has not confirmed it.
 */
record BackupSummaryStatus(
    @JsonPropertyDescription("Name of the directory of the backup, for spec.backupId of a restore.")
        String id,
    @JsonPropertyDescription("URL of the directory of the backup.") String location,
    @JsonPropertyDescription("Version of the Aerospike server that was backed up.")
        String serverVersion,
    @JsonPropertyDescription("Number of records in all namespaces.") @Min(0) long records,
    @JsonPropertyDescription("Size of the compressed files in bytes.") @Min(0) long sizeBytes,
    @JsonPropertyDescription("The Aerospike namespaces in the backup.")
        List<NamespaceEntry> namespaces,
    @JsonPropertyDescription(
            "Warnings that the backup lacks data, or that this backup or a newer backup was "
                + "unconfirmed.")
        List<String> warnings) {

  /** What the backup contains of one namespace. */
  record NamespaceEntry(
      @JsonPropertyDescription("Name of the namespace.") String name,
      @JsonPropertyDescription("Number of records.") @Min(0) long records,
      @JsonPropertyDescription(
              "Storage in bytes that one replica of the records used in the cluster.")
          @Min(0)
          long dataBytes) {}

  static BackupSummaryStatus of(BackupSummary backup) {
    return new BackupSummaryStatus(
        backup.id().text(),
        backup.location(),
        backup.serverVersion(),
        backup.records(),
        backup.sizeBytes(),
        backup.namespaces().stream()
            .map(one -> new NamespaceEntry(one.name(), one.records(), one.dataBytes()))
            .toList(),
        backup.warnings());
  }

  BackupSummary toDomain() {
    return new BackupSummary(
        new BackupId(id),
        location,
        serverVersion,
        records,
        sizeBytes,
        namespaces.stream()
            .map(one -> new BackupSummary.Namespace(one.name(), one.records(), one.dataBytes()))
            .toList(),
        warnings);
  }
}
