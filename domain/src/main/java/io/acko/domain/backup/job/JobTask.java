package io.acko.domain.backup.job;

import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.BackupId;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** What a Job does. Each task ends with its own kind of {@link JobResult}, or fails. */
public sealed interface JobTask {

  /** The service address of a node: its pod's DNS name, because another pod may reuse an IP. */
  record Node(String host, int port) {}

  /**
   * Backs up namespaces into a new directory, validates the files and writes the manifest. Ends
   * with {@link JobResult.BackedUp}.
   *
   * @param backupName the name of the AerospikeBackup
   * @param scheduleName the schedule whose retention may delete the backup
   * @param nodes every node of the cluster
   * @param clusterKey the key of the stable cluster; every node must still report it at the end
   * @param serverImage the cluster's image, whose shell queries the nodes
   * @param clusterSpec the spec to record in the manifest
   */
  record Backup(
      String backupName,
      Optional<String> scheduleName,
      Instant startedAt,
      String clusterName,
      List<Node> nodes,
      String clusterKey,
      List<String> namespaces,
      String serverImage,
      JsonObject clusterSpec)
      implements JobTask {
    public Backup {
      nodes = List.copyOf(nodes);
      namespaces = List.copyOf(namespaces);
    }
  }

  /**
   * Reads a manifest and writes nothing. Ends with {@link JobResult.Found}, or with {@link
   * JobResult.NoBackup} if no id is given and the destination has no complete backup.
   *
   * @param backup absent for the newest complete backup
   */
  record Find(Optional<BackupId> backup) implements JobTask {}

  /**
   * Verifies every checksum, then restores every namespace of the backup. Ends with {@link
   * JobResult.Restored}. It can be repeated after a failure.
   *
   * @param overwrite whether existing records are replaced; otherwise they are kept
   */
  record Restore(BackupId backup, List<Node> nodes, boolean overwrite) implements JobTask {
    public Restore {
      nodes = List.copyOf(nodes);
    }
  }

  /** Lists the backups of a schedule in the Job's namespace. Ends with {@link JobResult.Listed}. */
  record ListBackups(String scheduleName) implements JobTask {}

  /**
   * Deletes backups of a schedule, each manifest first. Ends with {@link JobResult.Deleted}. It can
   * be repeated after a failure.
   */
  record Delete(String scheduleName, List<BackupId> backups) implements JobTask {
    public Delete {
      backups = List.copyOf(backups);
    }
  }
}
