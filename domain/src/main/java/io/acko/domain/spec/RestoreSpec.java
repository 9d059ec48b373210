package io.acko.domain.spec;

import io.acko.domain.json.ApiEnum;
import io.acko.domain.json.JsonObject;
import java.util.List;
import java.util.Optional;

/**
 * The spec of an AerospikeRestore. A valid spec has either {@code backupName} or {@code source}.
 *
 * @param backupName an AerospikeBackup in the same Kubernetes namespace
 * @param source where the backup is stored. The spec of the backup calls this place {@code
 *     destination}
 * @param backupId a backup at the source; empty for the last good backup of the cluster
 * @param allowNoBackup whether the restore completes without data if the source has no backup
 * @param namespaces the Aerospike namespaces to restore; empty for all
 * @param sets the sets to restore; empty for all records
 * @param document the spec as the user wrote it
 */
public record RestoreSpec(
    String clusterName,
    Optional<String> backupName,
    Optional<BackupDestination> source,
    Optional<BackupId> backupId,
    boolean allowNoBackup,
    ExistingRecords existingRecords,
    List<String> namespaces,
    List<String> sets,
    BackupJobSettings job,
    JsonObject document) {

  /** What a restore does about records that the cluster already has. */
  public enum ExistingRecords implements ApiEnum {
    /** The namespaces must be empty. */
    FAIL,
    /** Only the missing records are restored. */
    KEEP,
    /** The records of the backup replace existing records with the same key. */
    OVERWRITE
  }

  /** Parses a spec that has not been validated. */
  public static RestoreSpec read(JsonObject spec) {
    return new RestoreSpec(
        spec.text("clusterName").orElse(""),
        spec.nonEmptyText("backupName"),
        BackupDestination.read(spec.map("source")),
        // A malformed id is kept, because an absent id would mean "the newest backup".
        spec.nonEmptyText("backupId").map(BackupId::new),
        spec.isTrue("allowNoBackup"),
        spec.choice("existingRecords", ExistingRecords.values()).orElse(ExistingRecords.FAIL),
        spec.list("namespaces").texts(),
        spec.list("sets").texts(),
        BackupJobSettings.read(spec.map("job")),
        spec);
  }

  /** Returns {@code spec.job} with the backup's settings as defaults. */
  public BackupJobSettings jobFor(BackupSpec backup) {
    return BackupJobSettings.read(inheritedJob(backup.document()).overlaidBy(document.map("job")));
  }

  /**
   * Returns the Job settings that a restore inherits from a backup or schedule. The restore needs
   * the same identity and images to read the files. The deadline and the rate limits are not
   * inherited. Rate limits would only delay the restore.
   */
  public static JsonObject inheritedJob(JsonObject spec) {
    return spec.map("job")
        .without("recordsPerSecond")
        .without("bandwidthMiBPerSecond")
        .without("activeDeadlineSeconds");
  }
}
