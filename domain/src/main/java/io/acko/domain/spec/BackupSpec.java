package io.acko.domain.spec;

import io.acko.domain.api.Provisional;
import io.acko.domain.json.JsonObject;
import java.util.Optional;

/**
 * The spec of an AerospikeBackup.
 *
 * @param destination where the backup is stored; empty if the spec has no valid destination
 * @param document the spec as the user wrote it
 */
@Provisional
public record BackupSpec(
    String clusterName,
    Optional<BackupDestination> destination,
    BackupJobSettings job,
    JsonObject document) {

  /** Parses a spec that has not been validated. */
  public static BackupSpec read(JsonObject spec) {
    return new BackupSpec(
        spec.text("clusterName").orElse(""),
        BackupDestination.read(spec.map("destination")),
        BackupJobSettings.read(spec.map("job")),
        spec);
  }
}
