package io.acko.domain.backup.store;

import io.acko.domain.api.PersistedKey;
import io.acko.domain.spec.BackupId;
import io.acko.domain.spec.ClusterKey;
import java.util.Optional;

/** The names of the files that a backup's directory has beside its data (ADR 0082). */
public final class StoreLayout {
  /** Makes the directory a backup. It is written after the data, and deleted before it. */
  public static final String MANIFEST = PersistedKey.BACKUP_MANIFEST.key();

  /**
   * Written after the manifest, so that a backup that has lost it is not taken for a failed one.
   */
  public static final String COMPLETE = PersistedKey.BACKUP_COMPLETE.key();

  /** Starts the name of the file that is written first. */
  public static final String OWNER_PREFIX = PersistedKey.BACKUP_OWNER.key();

  /** Followed by the ID of a confirmed backup, which this one is or continues. */
  static final String CONFIRMED_PREFIX = PersistedKey.BACKUP_CONFIRMED.key();

  /** No name of a Kubernetes object contains it. */
  private static final String SEPARATOR = "_";

  private StoreLayout() {}

  /** Returns the path of a file in a backup's directory. */
  public static String path(BackupId id, String file) {
    return id + "/" + file;
  }

  /**
   * Returns the name of the owner file, which identifies the cluster without the manifest.
   *
   * @param owner the name of the schedule, or the UID of an AerospikeBackup that has none
   */
  public static String ownerFile(ClusterKey cluster, String owner) {
    return OWNER_PREFIX + String.join(SEPARATOR, cluster.namespace(), cluster.name(), owner);
  }

  /** Returns the cluster in the name of an owner file; empty for any other name. */
  static Optional<ClusterKey> clusterOf(String file) {
    if (!file.startsWith(OWNER_PREFIX)) {
      return Optional.empty();
    }
    String[] parts = file.substring(OWNER_PREFIX.length()).split(SEPARATOR, -1);
    return parts.length == 3 ? Optional.of(new ClusterKey(parts[0], parts[1])) : Optional.empty();
  }
}
