package io.acko.adapters.simulation.backup;

import io.acko.domain.failure.FailureReason;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** A bucket with one directory for each attempt of a backup. */
public final class SimulatedBackupStore {

  private final SortedMap<String, Directory> directories = new TreeMap<>();
  private Optional<FailureReason> outage = Optional.empty();
  private long recordBytes = 100;

  /**
   * The files of one attempt.
   *
   * @param owner the name of the file that says which schedule may delete it
   * @param records the values by namespace and key
   * @param complete whether it has a manifest
   */
  public record Directory(
      String owner, SortedMap<String, SortedMap<String, String>> records, boolean complete) {}

  /** Returns the directories by backup id. The map can be changed. */
  public SortedMap<String, Directory> directories() {
    return directories;
  }

  /** Returns the ids of the complete backups, oldest first. */
  public List<String> complete() {
    return directories.entrySet().stream()
        .filter(one -> one.getValue().complete())
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Makes every access fail with a reason, or none. */
  public void setOutage(Optional<FailureReason> reason) {
    outage = reason;
  }

  /** Sets the storage that a manifest reports for each record. */
  public void setRecordBytes(long bytes) {
    recordBytes = bytes;
  }

  long recordBytes() {
    return recordBytes;
  }

  Optional<FailureReason> outage() {
    return outage;
  }

  void setComplete(String id, boolean complete) {
    directories.computeIfPresent(
        id, (_, files) -> new Directory(files.owner(), files.records(), complete));
  }
}
