package io.acko.adapters.simulation.backup;

import io.acko.domain.backup.store.BackupData;
import io.acko.domain.backup.store.BackupLineage;
import io.acko.domain.backup.store.BackupManifest;
import io.acko.domain.backup.store.BackupOrigin;
import io.acko.domain.backup.store.Expirations;
import io.acko.domain.backup.store.StoreContents;
import io.acko.domain.backup.store.StoreLayout;
import io.acko.domain.backup.store.StoreOperation;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.json.JsonDigest;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.BackupId;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.status.BackupState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/**
 * A simulated bucket with one directory for each attempt of a backup. It only stores files. The
 * Jobs decide what to write and delete.
 */
public final class SimulatedBackupStore {

  /** What absctl writes for a bin that it cannot read. */
  static final String NIL = "(nil)";

  private final SortedMap<String, Directory> directories = new TreeMap<>();
  private Optional<FailureReason> outage = Optional.empty();
  private long recordBytes = 100;

  private static final class Directory {
    /** The text of each file by its name, except for the data files. */
    final SortedMap<String, String> files = new TreeMap<>();

    /** One data file for each namespace, with the values by key. */
    final SortedMap<String, SortedMap<String, String>> records = new TreeMap<>();

    /** When the records of each namespace were due to expire. */
    final Map<String, Expirations> expirations = new TreeMap<>();

    /**
     * Whether a Job has written the manifest and no Job has deleted it. Faults do not change this.
     */
    boolean complete;
  }

  /** Returns the names of all directories, oldest first. */
  public List<String> directories() {
    return List.copyOf(directories.keySet());
  }

  /** Returns the IDs of the backups, oldest first, including those that a fault has damaged. */
  public List<String> complete() {
    return directories.entrySet().stream()
        .filter(one -> one.getValue().complete)
        .map(Map.Entry::getKey)
        .toList();
  }

  /** Returns the keys of the records that a backup contains for an Aerospike namespace. */
  public Set<String> keys(String id, String namespace) {
    return records(new BackupId(id)).getOrDefault(namespace, new TreeMap<>()).keySet();
  }

  /** Makes every access fail with this reason. An empty reason ends the outage. */
  public void setOutage(Optional<FailureReason> reason) {
    outage = reason;
  }

  /** Sets the storage that later manifests report for each record. */
  public void setRecordBytes(long bytes) {
    recordBytes = bytes;
  }

  /**
   * Adds or replaces a good backup that no Job of this simulation has written.
   *
   * @param keys the keys of each namespace, which are also their values
   */
  public void add(
      BackupId id,
      ClusterKey cluster,
      String schedule,
      BackupOrigin origin,
      Map<String, List<String>> keys) {
    remove(id.text());
    keys.forEach((namespace, all) -> all.forEach(key -> dataFile(id, namespace).put(key, key)));
    BackupLineage first =
        new BackupLineage(
            BackupState.GOOD,
            origin.clusterUid().text(),
            Optional.empty(),
            Optional.empty(),
            List.of(),
            List.of());
    BackupManifest manifest =
        new BackupManifest(cluster, measure(id), origin, first, JsonObject.EMPTY);
    write(id.text(), StoreLayout.ownerFile(cluster, schedule), "");
    write(id.text(), StoreLayout.MANIFEST, manifest.print(id));
    write(id.text(), StoreLayout.COMPLETE, "");
  }

  /** Copies a directory under another name. */
  public void copy(String id, String to) {
    Directory source = directory(id);
    directory(to).records.putAll(source.records);
    directory(to).files.putAll(source.files);
    directory(to).complete = source.complete;
  }

  /** Deletes a directory. */
  public void remove(String id) {
    directories.remove(id);
  }

  /** Changes the text of a manifest, if the backup has one. */
  public void editManifest(String id, UnaryOperator<String> edit) {
    directory(id).files.computeIfPresent(StoreLayout.MANIFEST, (_, text) -> edit.apply(text));
  }

  /** Loses the manifest of a backup, and nothing else. */
  public void loseManifest(String id) {
    directory(id).files.remove(StoreLayout.MANIFEST);
  }

  Optional<FailureReason> outage() {
    return outage;
  }

  /** Returns all files except the data files. A Job reads them to decide what to do. */
  StoreContents contents() {
    SortedMap<String, String> files = new TreeMap<>();
    directories.forEach(
        (id, directory) ->
            directory.files.forEach((name, text) -> files.put(id + "/" + name, text)));
    return new StoreContents(files);
  }

  void apply(StoreOperation operation) {
    switch (operation) {
      case StoreOperation.WriteFile(String path, String text) ->
          write(directoryOf(path), nameOf(path), text);
      case StoreOperation.DeleteFile(String path) -> delete(directoryOf(path), nameOf(path));
      case StoreOperation.RemoveDirectory(BackupId id) -> remove(id.text());
    }
  }

  /** Returns the values of a backup by namespace and key; none if it has no directory. */
  SortedMap<String, SortedMap<String, String>> records(BackupId id) {
    return directories.getOrDefault(id.text(), new Directory()).records;
  }

  /** Returns the records of a namespace, for the caller to add to. */
  SortedMap<String, String> dataFile(BackupId id, String namespace) {
    return directory(id.text()).records.computeIfAbsent(namespace, _ -> new TreeMap<>());
  }

  void setExpirations(BackupId id, String namespace, Expirations expirations) {
    directory(id.text()).expirations.put(namespace, expirations);
  }

  /** Returns the counts and checksums of the data files. */
  BackupData measure(BackupId id) {
    List<BackupData.Namespace> namespaces = new ArrayList<>();
    List<String> warnings = new ArrayList<>();
    SortedMap<String, String> checksums = new TreeMap<>();
    records(id)
        .forEach(
            (name, values) -> {
              int count = values.size();
              int missingBins = Collections.frequency(values.values(), NIL);
              if (missingBins > 0) {
                warnings.add("The backup lacks " + missingBins + " bins of namespace " + name);
              }
              namespaces.add(
                  new BackupData.Namespace(
                      name,
                      count,
                      /* indexes= */ 0,
                      /* udfs= */ 0,
                      /* files= */ 1,
                      count * recordBytes,
                      missingBins,
                      Optional.ofNullable(directory(id.text()).expirations.get(name))));
              checksums.put(name + "/0.asb", JsonDigest.of(values.toString()));
            });
    return new BackupData(
        "simulated", /* sizeBytes= */ 0, namespaces, /* indexes= */ "", checksums, warnings);
  }

  private void write(String id, String name, String text) {
    Directory directory = directory(id);
    directory.files.put(name, text);
    directory.complete |= name.equals(StoreLayout.MANIFEST);
  }

  private void delete(String id, String name) {
    Directory directory = directories.get(id);
    if (directory != null) {
      directory.files.remove(name);
      directory.complete &= !name.equals(StoreLayout.MANIFEST);
    }
  }

  private Directory directory(String id) {
    return directories.computeIfAbsent(id, _ -> new Directory());
  }

  private static String directoryOf(String path) {
    return path.substring(0, path.indexOf('/'));
  }

  private static String nameOf(String path) {
    return path.substring(path.indexOf('/') + 1);
  }
}
