package io.acko.domain.backup.job;

import io.acko.domain.backup.store.StoreContents;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The input of a {@link JobStep}. The shell scripts in the earlier containers of a Job write what
 * they observe, such as the list of backup files, into the directory {@code facts/}. This record
 * holds those files.
 *
 * @param files the text of each file by its path below {@code facts/}
 */
record JobFacts(Map<String, String> files) {

  /** Returns the text of a file; empty if it is absent. */
  String text(String path) {
    return files.getOrDefault(path, "");
  }

  List<String> lines(String path) {
    return text(path).lines().toList();
  }

  /**
   * Returns the files of the backup store. A manifest that was listed but could not be downloaded
   * gets an empty text, and so counts as unreadable.
   */
  StoreContents store() {
    if (!files.containsKey("listing")) {
      throw new IllegalStateException("The store was not listed");
    }
    SortedMap<String, String> listed = new TreeMap<>();
    lines("listing").forEach(path -> listed.put(path, text("manifests/" + path)));
    return new StoreContents(listed);
  }

  /**
   * Returns the SHA-256 of each data file. rclone separates the checksum from the path by two
   * spaces.
   */
  SortedMap<String, String> checksums() {
    SortedMap<String, String> checksums = new TreeMap<>();
    for (String line : lines("checksums")) {
      String[] columns = line.split(" {2}", 2);
      checksums.put(columns[columns.length - 1], columns[0]);
    }
    return checksums;
  }
}
