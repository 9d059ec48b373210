package io.acko.domain.backup.store;

import io.acko.domain.spec.BackupId;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What a successful listing of a store has found.
 *
 * <p>A store is the bucket, Azure container or PVC that holds the backups.
 *
 * @param files the text of each file by its path below the prefix, such as {@code
 *     ID/manifest.json}. Only the text of a manifest is read; the text of other files may be empty.
 *     Data files need not be listed.
 */
public record StoreContents(SortedMap<String, String> files) {
  /** A store without files. */
  public static final StoreContents EMPTY = new StoreContents(new TreeMap<>());

  public StoreContents {
    // Unlike ImmutableSortedMap, a TreeMap returns a range without a copy.
    files = Collections.unmodifiableSortedMap(new TreeMap<>(files));
  }

  /** Returns the directories that are named like a backup, oldest first. */
  public List<BackupId> directories() {
    return files.keySet().stream()
        .filter(path -> path.contains("/"))
        .map(path -> path.substring(0, path.indexOf('/')))
        .distinct()
        .flatMap(name -> BackupId.parse(name).stream())
        .sorted()
        .toList();
  }

  /** Returns whether a directory has a file. */
  public boolean has(BackupId id, String file) {
    return files.containsKey(StoreLayout.path(id, file));
  }

  /**
   * Returns whether a directory holds a backup that was completed, and whose deletion has not
   * begun.
   */
  public boolean isBackup(BackupId id) {
    return has(id, StoreLayout.MANIFEST) || has(id, StoreLayout.COMPLETE);
  }

  /** Returns the contents after the operations. */
  public StoreContents after(List<? extends StoreOperation> operations) {
    SortedMap<String, String> changed = new TreeMap<>(files);
    for (StoreOperation operation : operations) {
      switch (operation) {
        case StoreOperation.WriteFile(String path, String text) -> changed.put(path, text);
        case StoreOperation.DeleteFile(String path) -> changed.remove(path);
        case StoreOperation.RemoveDirectory(BackupId id) ->
            changed.keySet().removeIf(path -> path.startsWith(StoreLayout.path(id, "")));
      }
    }
    return new StoreContents(changed);
  }

  Optional<String> manifest(BackupId id) {
    return Optional.ofNullable(files.get(StoreLayout.path(id, StoreLayout.MANIFEST)));
  }

  /** Returns the names of the files in a directory. */
  List<String> names(BackupId id) {
    String directory = StoreLayout.path(id, "");
    return files.subMap(directory, directory + Character.MAX_VALUE).keySet().stream()
        .map(path -> path.substring(directory.length()))
        .toList();
  }
}
