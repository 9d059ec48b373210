package io.acko.domain.backup.store;

import io.acko.domain.spec.BackupId;

/**
 * A change to a store. Paths are relative to the directory (prefix) that holds the backups. The
 * operations of a list must be performed in order. If an operation fails, the rest must not run.
 *
 * <p>A store is the bucket, Azure container or PVC that holds the backups.
 */
public sealed interface StoreOperation {

  /**
   * Writes a file. A manifest is written as a whole or not at all, and only after the other files
   * of its directory are durable.
   */
  record WriteFile(String path, String text) implements StoreOperation {}

  /** Deletes a file that was listed. */
  record DeleteFile(String path) implements StoreOperation {}

  /**
   * Deletes a directory that has no manifest. The owner file, which shows who created the
   * directory, is deleted last, so that an interrupted deletion can be repeated.
   */
  record RemoveDirectory(BackupId id) implements StoreOperation {}
}
