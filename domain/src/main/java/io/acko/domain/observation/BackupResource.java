package io.acko.domain.observation;

import io.acko.domain.api.Provisional;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.spec.BackupScheduleSpec;
import io.acko.domain.spec.BackupSpec;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.ResourceVersion;
import io.acko.domain.spec.RestoreSpec;
import io.acko.domain.status.BackupPhase;
import io.acko.domain.status.BackupScheduleStatus;
import io.acko.domain.status.BackupStatus;
import io.acko.domain.status.JobAttempts;
import java.util.Comparator;
import java.util.Optional;

/** A backup, restore or schedule, as last read from the API server. */
@Provisional
public sealed interface BackupResource {

  /** Orders by creation time, then by name. */
  Comparator<BackupResource> OLDEST_FIRST =
      Comparator.comparing(
          BackupResource::metadata,
          Comparator.comparing(BackupMetadata::created).thenComparing(BackupMetadata::key));

  BackupMetadata metadata();

  /** Returns the Jobs that the status records. */
  default JobAttempts attempts() {
    return switch (this) {
      case Backup backup -> backup.status().attempts();
      case Restore restore -> restore.status().attempts();
      case Schedule schedule -> schedule.status().attempts();
    };
  }

  /**
   * Returns whether this resource was refused because it is a copy of another resource that may
   * already have run. Such a copy has the phase Failed, although none of its Jobs has failed.
   */
  default boolean isCopy() {
    return attempts()
        .breaker()
        .opening()
        .filter(open -> open.reason() == FailureReason.ALREADY_ACCEPTED)
        .isPresent();
  }

  /**
   * Returns whether the last attempt of a backup or restore has failed, and no new attempt is
   * running.
   */
  default boolean isWaitingToRetry() {
    boolean pending =
        switch (this) {
          case Backup backup -> backup.status().phase() == BackupPhase.PENDING;
          case Restore restore -> restore.status().phase() == BackupPhase.PENDING;
          case Schedule _ -> false;
        };
    return pending && attempts().activeJob().isEmpty() && !attempts().breaker().isClean();
  }

  /** Returns the resource as it is after a write. */
  default BackupResource withVersion(ResourceVersion version) {
    BackupMetadata written = metadata().withVersion(version);
    return switch (this) {
      case Backup backup -> new Backup(written, backup.spec(), backup.status());
      case Restore restore -> new Restore(written, restore.spec(), restore.status());
      case Schedule schedule -> new Schedule(written, schedule.spec(), schedule.status());
    };
  }

  /** Returns {@code spec.clusterName}. */
  String clusterName();

  /** Returns the cluster, which is in the same namespace. */
  default ClusterKey cluster() {
    return new ClusterKey(metadata().key().namespace(), clusterName());
  }

  /** An AerospikeBackup. */
  record Backup(BackupMetadata metadata, BackupSpec spec, BackupStatus status)
      implements BackupResource {

    @Override
    public String clusterName() {
      return spec.clusterName();
    }

    /** Returns the name of the schedule that the backup belongs to. */
    public Optional<String> scheduleName() {
      return Optional.ofNullable(metadata.labels().get(BackupScheduleSpec.LABEL));
    }
  }

  /** An AerospikeRestore. */
  record Restore(BackupMetadata metadata, RestoreSpec spec, BackupStatus status)
      implements BackupResource {

    @Override
    public String clusterName() {
      return spec.clusterName();
    }
  }

  /** An AerospikeBackupSchedule. */
  record Schedule(BackupMetadata metadata, BackupScheduleSpec spec, BackupScheduleStatus status)
      implements BackupResource {

    @Override
    public String clusterName() {
      return spec.backup().clusterName();
    }
  }
}
