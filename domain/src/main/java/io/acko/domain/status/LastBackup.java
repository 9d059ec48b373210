package io.acko.domain.status;

import java.time.Instant;

/**
 * The newest completed backup of a cluster.
 *
 * @param name the name of the AerospikeBackup, which may have been deleted since
 * @param startTime when the backup started; later writes may be missing from it
 * @param location where the backup is stored
 */
public record LastBackup(String name, Instant startTime, Instant completionTime, String location) {

  /** Returns whether the status reports that this backup may lack records. */
  public boolean isUnconfirmed(ClusterStatus status) {
    // The subject of the problem is the backup's ID, which is the name of its directory.
    return status
        .problem(Reason.BACKUP_UNCONFIRMED)
        .filter(problem -> location.endsWith("/" + problem.subject()))
        .isPresent();
  }
}
