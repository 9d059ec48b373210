package io.acko.domain.backup.store;

import io.acko.domain.spec.BackupId;
import io.acko.domain.status.BackupState;
import java.util.List;
import java.util.Optional;

/**
 * How a backup related to those in the store when it was written. Each manifest repeats what is
 * still relevant of the earlier ones, so that no state changes when retention deletes them.
 *
 * @param line the UID of the cluster in which the data originated
 * @param previous the backup that it follows, or that the cluster has restored since
 * @param confirmed the newest backup that a person had confirmed
 * @param kept the last backup from before each drop in records that has recovered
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
