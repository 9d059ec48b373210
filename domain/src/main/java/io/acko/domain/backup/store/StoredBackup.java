package io.acko.domain.backup.store;

import io.acko.domain.spec.BackupId;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.status.BackupState;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One backup in a backup store, as read from its directory. {@link BackupHistory} explains its
 * state, and what it means that the user confirms a backup.
 *
 * @param cluster the cluster that was backed up; empty if neither the manifest nor an owner file
 *     names a cluster
 * @param manifest the backup's manifest; empty if the manifest is unreadable
 * @param confirmed the newest backup that the user has confirmed, according to the files in this
 *     directory. It can be this backup or an earlier one
 */
public record StoredBackup(
    BackupId id,
    Optional<ClusterKey> cluster,
    BackupState state,
    Optional<BackupManifest> manifest,
    Optional<BackupId> confirmed) {

  /** How far the clock of the operator may be ahead of the clock of a Job. */
  private static final Duration CLOCK_SKEW = Duration.ofHours(1);

  /**
   * Reads one directory. {@link BackupHistory} may later change the backup's state, depending on
   * the other backups.
   */
  public static StoredBackup read(StoreContents contents, BackupId id) {
    List<String> files = contents.names(id);
    return switch (BackupManifest.parse(contents.manifest(id).orElse(""))) {
      case BackupManifest.Intact(BackupManifest manifest) -> readable(id, manifest, files);
      case BackupManifest.Unreadable(BackupState state) ->
          new StoredBackup(
              id,
              files.stream().flatMap(file -> StoreLayout.clusterOf(file).stream()).findFirst(),
              state,
              Optional.empty(),
              Optional.empty());
    };
  }

  private static StoredBackup readable(BackupId id, BackupManifest manifest, List<String> files) {
    List<BackupId> confirmations =
        files.stream()
            .filter(file -> file.startsWith(StoreLayout.CONFIRMED_PREFIX))
            .map(file -> file.substring(StoreLayout.CONFIRMED_PREFIX.length()))
            .flatMap(text -> BackupId.parse(text).stream())
            .toList();
    return new StoredBackup(
        id,
        Optional.of(manifest.cluster()),
        confirmations.isEmpty() ? manifest.lineage().state() : BackupState.GOOD,
        Optional.of(manifest),
        Stream.concat(confirmations.stream(), manifest.lineage().confirmed().stream())
            .max(Comparator.naturalOrder()));
  }

  static boolean isInFuture(BackupId id, Instant now) {
    return id.startedAt().isAfter(now.plus(CLOCK_SKEW));
  }

  /**
   * Returns whether the backup lacks bins whose loss the user had not accepted when it was made.
   */
  boolean lacksBins() {
    return manifest.filter(one -> one.origin().lacksBins(one.data())).isPresent();
  }

  StoredBackup withState(BackupState other) {
    return new StoredBackup(id, cluster, other, manifest, confirmed);
  }
}
