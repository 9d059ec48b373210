package io.acko.domain.pod.volumes;

import io.acko.domain.api.PersistedKey;

/**
 * An entry of a directory on a volume.
 *
 * @param isDirectory false for a symbolic link to a directory, whose target is never erased
 */
public record VolumeEntry(String path, boolean isDirectory) {
  private static final String LOCK_SUFFIX = PersistedKey.DATA_FILE_LOCK.key();

  /** Returns whether the entry belongs to the file system itself, so that an erasure leaves it. */
  public boolean isPartOfFileSystem(String volumePath) {
    return path.equals(volumePath + "/lost+found");
  }

  /** Returns whether this is the empty file on which a server locks its data file. */
  public boolean isLockFile() {
    return path.endsWith(LOCK_SUFFIX);
  }

  /** Returns the data file whose lock protects this entry. Any file may be a data file. */
  public String dataFile() {
    return isLockFile() ? path.substring(0, path.length() - LOCK_SUFFIX.length()) : path;
  }

  public String lockFile() {
    return dataFile() + LOCK_SUFFIX;
  }
}
