package io.acko.adapters.simulation.backup;

import io.acko.domain.failure.FailureReason;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** A bucket with one directory for each attempt of a backup. */
public final class SimulatedBackupStore {

  private final SortedMap<String, Directory> directories = new TreeMap<>();
  private Optional<FailureReason> outage = Optional.empty();
  private long recordBytes = 100;
  private final SortedMap<String, Lineage> lineages = new TreeMap<>();
  private final Set<String> decided = new TreeSet<>();

  /**
   * The files of one attempt.
   *
   * @param owner the name of the file that says which schedule may delete it
   * @param records the values by namespace and key
   * @param complete whether it has a manifest
   */
  public record Directory(
      String owner, SortedMap<String, SortedMap<String, String>> records, boolean complete) {}

  /**
   * The lineage in a manifest, with the effect of a confirmation.
   *
   * @param since the backup with which the state began
   */
  record Lineage(String state, String since, String clusterUid, String noLossSince) {
    static final String GOOD = "Good";

    /** The states that retention may delete, in that order. */
    static final List<String> DECIDED = List.of("Superseded", GOOD);

    Lineage interrupted(String why, String id) {
      return new Lineage(why, id, clusterUid, noLossSince);
    }
  }

  /** A backup that a test has added has no lineage, and is good. */
  Optional<Lineage> lineage(String id) {
    return Optional.ofNullable(history().get(id));
  }

  /** Returns the lineages as {@code read_manifests} of the scripts reads them. */
  private SortedMap<String, Lineage> history() {
    SortedMap<String, Lineage> history = new TreeMap<>(lineages);
    history.keySet().retainAll(complete());
    String since = "";
    for (Map.Entry<String, Lineage> entry : history.entrySet()) {
      Lineage one = entry.getValue();
      if (one.state().equals(Lineage.GOOD) && one.since().compareTo(since) < 0) {
        one =
            one.interrupted(
                decided.contains(entry.getKey()) ? Lineage.GOOD : "Diverged", entry.getKey());
        entry.setValue(one);
      }
      if (one.state().equals(Lineage.GOOD)) {
        since = one.since();
      }
    }
    return history;
  }

  void setLineage(String id, Lineage lineage) {
    lineages.put(id, lineage);
  }

  String state(String id) {
    return lineage(id).map(Lineage::state).orElse(Lineage.GOOD);
  }

  List<String> good() {
    return complete().stream().filter(id -> state(id).equals(Lineage.GOOD)).toList();
  }

  void confirm(String id) {
    if (complete().contains(id)) {
      history()
          .forEach(
              (other, one) -> {
                if (one.since().compareTo(id) <= 0 && !Lineage.DECIDED.contains(one.state())) {
                  String state = other.compareTo(id) < 0 ? "Superseded" : Lineage.GOOD;
                  lineages.computeIfPresent(
                      other, (_, stored) -> stored.interrupted(state, stored.since()));
                  decided.add(other);
                }
              });
    }
  }

  /** Returns the keys that a backup has of a namespace. */
  public Set<String> keys(String id, String namespace) {
    return Optional.ofNullable(directories.get(id))
        .map(files -> files.records().get(namespace))
        .map(Map::keySet)
        .orElse(Set.of());
  }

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
