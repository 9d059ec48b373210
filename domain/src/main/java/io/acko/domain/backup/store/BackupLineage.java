package io.acko.domain.backup.store;

import io.acko.domain.spec.BackupId;
import io.acko.domain.status.BackupState;
import java.util.List;
import java.util.Optional;

/**
 * The lineage of a backup: which earlier backup it follows, and the result of comparing it with the
 * earlier backups. {@link BackupHistory} makes that comparison to detect a backup of a cluster that
 * has lost data.
 *
 * <p>The lineage is stored in the backup's manifest. It repeats what still matters from earlier
 * manifests, so that deleting old backups changes the state of no other backup.
 *
 * @param state the result of the comparison when this backup was made
 * @param line the UID of the cluster in which the data originated. A recreated cluster that
 *     restores the last good backup keeps the value of that backup
 * @param previous the preceding backup. If the cluster has just restored its last good backup, this
 *     is the restored backup
 * @param confirmed the newest backup that a person had confirmed when this backup was made
 * @param kept the last good backup before each temporary drop in the number of records. Retention
 *     keeps these backups until the user confirms a later one
 * @param superseded the backups that were made during those drops, and the backups that lack bins
 *     and were followed by a good one
 */
public record BackupLineage(
    BackupState state,
    String line,
    Optional<BackupId> previous,
    Optional<BackupId> confirmed,
    List<BackupId> kept,
    List<BackupId> superseded) {

  public BackupLineage {
    kept = List.copyOf(kept);
    superseded = List.copyOf(superseded);
  }
}
