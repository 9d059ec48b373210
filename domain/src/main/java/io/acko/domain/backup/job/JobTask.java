package io.acko.domain.backup.job;

import io.acko.domain.backup.store.BackupHistory;
import io.acko.domain.backup.store.BackupOrigin;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.BackupId;
import io.acko.domain.spec.RestoreSpec;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What a backup, restore or retention Job does. Each task ends with its own kind of {@link
 * JobResult}, or fails.
 */
public sealed interface JobTask {

  /** Returns the namespaces whose records the Job reads or writes. */
  default List<String> namespaces() {
    return List.of();
  }

  /**
   * The service address of a node. The host is the pod's DNS name, because another pod may reuse an
   * IP.
   */
  record Node(String host, int port) {}

  /**
   * The nodes of a stable cluster.
   *
   * @param clusterKey the key that every node must still report
   * @param image the cluster's server image, in which the Job runs the scripts that query the nodes
   */
  record Servers(List<Node> nodes, String clusterKey, String image) {}

  /**
   * Backs up namespaces into a new directory, validates the files and writes the manifest. Ends
   * with {@link JobResult.BackedUp} or {@link JobResult.BinsMissing}.
   *
   * @param backupName the name of the AerospikeBackup
   * @param scheduleName the schedule whose retention may delete the backup
   * @param restore the cluster's latest restore of a whole backup; empty if there was none, or if
   *     the cluster has lost records since then
   * @param clusterSpec the spec to record in the manifest
   */
  record Backup(
      String backupName,
      Optional<String> scheduleName,
      Instant startedAt,
      Servers servers,
      List<String> namespaces,
      BackupOrigin origin,
      Optional<BackupHistory.Restore> restore,
      JsonObject clusterSpec)
      implements JobTask {
    public Backup {
      namespaces = List.copyOf(namespaces);
    }
  }

  /**
   * Reads a manifest and writes nothing. Ends with {@link JobResult.Found}, or with {@link
   * JobResult.NoBackup} if no id is given and the destination has no complete backup.
   *
   * @param backup the backup to find; absent to find the last good backup of the cluster
   */
  record Find(Optional<BackupId> backup) implements JobTask {}

  /**
   * Verifies every checksum, then restores the namespaces. Ends with {@link JobResult.Restored}. It
   * can be repeated after a failure.
   *
   * @param sets the sets to restore; empty to restore all records
   */
  record Restore(
      BackupId backup,
      Servers servers,
      List<String> namespaces,
      List<String> sets,
      RestoreSpec.ExistingRecords existingRecords)
      implements JobTask {}

  /**
   * Lists the good backups of a schedule. Ends with {@link JobResult.Listed}.
   *
   * @param confirm a backup that a person has confirmed. The Job records the confirmation in the
   *     store before it lists the backups
   */
  record ListBackups(String scheduleName, Optional<BackupId> confirm) implements JobTask {}

  /**
   * Describes the backups of all clusters for a person. Ends with {@link JobResult.Described}.
   *
   * @param before if present, only backups older than this ID are described. This requests the next
   *     page if an earlier result had no room for all backups
   * @param confirm as in {@link ListBackups}
   */
  record Describe(Optional<BackupId> before, Optional<BackupId> confirm) implements JobTask {}

  /**
   * Deletes backups of a schedule. The manifest of a backup is deleted before its data. Ends with
   * {@link JobResult.Deleted}. It can be repeated after a failure.
   */
  record Delete(String scheduleName, List<BackupId> backups) implements JobTask {
    public Delete {
      backups = List.copyOf(backups);
    }
  }
}
