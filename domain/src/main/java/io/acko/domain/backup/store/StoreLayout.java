package io.acko.domain.backup.store;

import io.acko.domain.api.PersistedKey;
import io.acko.domain.spec.BackupId;
import io.acko.domain.spec.ClusterKey;
import java.util.Optional;

/** The names of the files that a backup's directory has beside its data (ADR 0082). */
public final class StoreLayout {
  /**
   * The file that marks a directory as a backup. It is written after the data, and deleted before
   * the data.
   */
  public static final String MANIFEST = PersistedKey.BACKUP_MANIFEST.key();

  /**
   * A marker file that is written after the manifest. If the manifest is lost later, the marker
   * shows that the directory is not a failed attempt.
   */
  public static final String COMPLETE = PersistedKey.BACKUP_COMPLETE.key();

  /** The name prefix of the owner file, which is the first file that an attempt writes. */
  public static final String OWNER_PREFIX = PersistedKey.BACKUP_OWNER.key();

  /**
   * The name prefix of a file that records a confirmation: the user has declared that the data of a
   * backup is right. The rest of the name is the ID of the confirmed backup. Later backups get the
   * same file if they show no data loss since the confirmed backup.
   */
  static final String CONFIRMED_PREFIX = PersistedKey.BACKUP_CONFIRMED.key();

  /**
   * Separates the parts of an owner file's name. It cannot occur in those parts, which are
   * Kubernetes names or UIDs.
   */
  private static final String SEPARATOR = "_";

  private StoreLayout() {}

  /** Returns the path of a file in a backup's directory. */
  public static String path(BackupId id, String file) {
    return id + "/" + file;
  }

  /**
   * Returns the name of the owner file, which identifies the cluster without the manifest.
   *
   * @param owner the name of the schedule. For a backup without a schedule, the UID of the
   *     AerospikeBackup
   */
  public static String ownerFile(ClusterKey cluster, String owner) {
    return OWNER_PREFIX + String.join(SEPARATOR, cluster.namespace(), cluster.name(), owner);
  }

  /** Returns the cluster in the name of an owner file; empty for any other name. */
  static Optional<ClusterKey> clusterOf(String file) {
    if (!file.startsWith(OWNER_PREFIX)) {
      return Optional.empty();
    }
    // The parts are the Kubernetes namespace, the cluster's name and the owner.
    String[] parts = file.substring(OWNER_PREFIX.length()).split(SEPARATOR, -1);
    return parts.length == 3 ? Optional.of(new ClusterKey(parts[0], parts[1])) : Optional.empty();
  }
}
