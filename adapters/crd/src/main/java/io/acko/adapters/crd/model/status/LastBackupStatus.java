package io.acko.adapters.crd.model.status;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.acko.domain.status.LastBackup;
import java.time.Instant;

/** The newest completed backup of a cluster. */
record LastBackupStatus(
    @JsonPropertyDescription("Name of the AerospikeBackup, which may have been deleted since.")
        String name,
    @JsonPropertyDescription("Start of the backup. Later writes may be missing from it.")
        Instant startTime,
    @JsonPropertyDescription("Time at which the backup was completed.") Instant completionTime,
    @JsonPropertyDescription("Where the backup is stored.") String location) {

  static LastBackupStatus of(LastBackup backup) {
    return new LastBackupStatus(
        backup.name(), backup.startTime(), backup.completionTime(), backup.location());
  }

  LastBackup toDomain() {
    return new LastBackup(name, startTime, completionTime, location);
  }
}
