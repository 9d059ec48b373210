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
 * @param line the UID of the cluster in which the data originated
 * @param previous the backup that it follows, or that the cluster has restored since
 * @param confirmed the newest backup that a person had confirmed
 * @param kept for each time that the number of records dropped and later recovered, the last backup
 *     before the drop
 * @param superseded the backups from during those drops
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
