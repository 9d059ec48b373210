package io.acko.domain.observation;

import io.acko.domain.spec.BackupScheduleSpec;
import io.acko.domain.status.BackupScheduleStatus;
import io.acko.domain.spec.BackupSpec;
import io.acko.domain.status.BackupStatus;
import io.acko.domain.spec.ClusterKey;
import java.util.Optional;
import io.acko.domain.spec.RestoreSpec;

/** A backup, restore or schedule, as last read from the API server. */
public sealed interface BackupResource {

  BackupMetadata metadata();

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
