package io.acko.adapters.crd.mapping;

import io.acko.adapters.crd.model.status.AerospikeBackupScheduleStatus;
import io.acko.adapters.crd.model.status.AerospikeBackupStatus;
import io.acko.domain.admission.SpecLimits;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.BackupMetadata;
import io.acko.domain.observation.BackupResource;
import io.acko.domain.spec.BackupKind;
import io.acko.domain.spec.BackupScheduleSpec;
import io.acko.domain.spec.BackupSpec;
import io.acko.domain.spec.RestoreSpec;
import io.acko.domain.status.BackupStatus;

/** Converts backups, restores and schedules to and from JSON. Never fails on their content. */
public final class BackupMapping {
  private BackupMapping() {}

  /** Reads a resource that the API server has returned. */
  public static BackupResource read(BackupKind kind, JsonObject object) {
    BackupMetadata metadata = BackupMetadata.read(kind, object);
    JsonObject spec = SpecLimits.bounded(object.map("spec"));
    JsonObject status = object.map("status");
    return switch (kind) {
      case BACKUP -> new BackupResource.Backup(metadata, BackupSpec.read(spec), readStatus(status));
      case RESTORE ->
          new BackupResource.Restore(metadata, RestoreSpec.read(spec), readStatus(status));
      case SCHEDULE ->
          new BackupResource.Schedule(
              metadata,
              BackupScheduleSpec.read(spec),
              LenientReader.read(AerospikeBackupScheduleStatus.class, status).toDomain());
    };
  }

  /** Returns the status of a resource as it is stored. */
  public static JsonObject writeStatus(BackupResource resource) {
    return StatusMapping.toJson(
        switch (resource) {
          case BackupResource.Backup backup -> AerospikeBackupStatus.of(backup.status());
          case BackupResource.Restore restore -> AerospikeBackupStatus.of(restore.status());
          case BackupResource.Schedule schedule ->
              AerospikeBackupScheduleStatus.of(schedule.status());
        });
  }

  /** Reads the {@code status} of a backup or restore. */
  public static BackupStatus readStatus(JsonObject status) {
    return LenientReader.read(AerospikeBackupStatus.class, status).toDomain();
  }
}
