package io.acko.domain.backup;

import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.BackupMetadata;
import io.acko.domain.observation.BackupResource;
import io.acko.domain.plan.ClusterEvent;
import io.acko.domain.spec.BackupKey;
import io.acko.domain.spec.BackupSpec;
import io.acko.domain.spec.Uid;
import java.util.Map;

/** A write that the reconcile of a backup, restore or schedule makes. */
public sealed interface BackupWrite {

  /**
   * Returns whether the status has to explain a failure of this write. If not, a failed write is
   * only retried.
   */
  default boolean isFailureReported() {
    return this instanceof CreateJob
        || this instanceof CreateBackup
        || this instanceof DeleteBackup;
  }

  /** Stores the status of the resource. It fails if the resource was read from a stale cache. */
  record UpdateStatus(BackupResource resource) implements BackupWrite {}

  /** Sets an annotation of the resource. */
  record Annotate(String name, String value) implements BackupWrite {}

  /** Creates the Job of an attempt that the status already records. */
  record CreateJob(JsonObject manifest) implements BackupWrite {}

  /** Deletes a Job and its pods. */
  record DeleteJob(String name, Uid uid) implements BackupWrite {}

  /** Creates a backup of a schedule. */
  record CreateBackup(BackupKey key, Map<String, String> labels, BackupSpec spec)
      implements BackupWrite {}

  /** Deletes an AerospikeBackup, which does not delete its files. */
  record DeleteBackup(BackupMetadata backup) implements BackupWrite {}

  /**
   * Removes the force-reconcile annotations, so that the user can force another retry with the same
   * command.
   */
  record RemoveRetryTokens() implements BackupWrite {}

  /** Records an event on the resource. */
  record RecordEvent(ClusterEvent event) implements BackupWrite {}
}
