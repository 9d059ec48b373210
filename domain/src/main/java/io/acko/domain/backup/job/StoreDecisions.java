package io.acko.domain.backup.job;

import io.acko.domain.backup.store.BackupData;
import io.acko.domain.backup.store.BackupHistory;
import io.acko.domain.backup.store.BackupLineage;
import io.acko.domain.backup.store.BackupManifest;
import io.acko.domain.backup.store.StoreContents;
import io.acko.domain.backup.store.StoreLayout;
import io.acko.domain.backup.store.StoreOperation;
import io.acko.domain.backup.store.StoredBackup;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonObjectBuilder;
import io.acko.domain.json.JsonPrinter;
import io.acko.domain.json.JsonValue;
import io.acko.domain.spec.BackupId;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.status.BackupState;
import io.acko.domain.status.BackupSummary;
import io.acko.domain.status.UnconfirmedBackup;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which files a Job writes to or deletes from a backup store, and which result the Job
 * reports. A store is the bucket, Azure container or PVC that holds the backups. This class works
 * on a listing of the store, and does no I/O itself.
 */
public final class StoreDecisions {

  /** How many characters of {@link BackupLineage#line}, a cluster's UID, a row shows. */
  private static final int LINE_LENGTH = 8;

  /**
   * The changes to make in the store, and the result to report. The result is valid only after all
   * operations have succeeded.
   */
  public record Decision(List<StoreOperation> operations, JobResult result) {
    public Decision {
      operations = List.copyOf(operations);
    }
  }

  private final ClusterKey cluster;
  private final String url;
  private final StoreContents contents;
  private final Instant now;

  /** Creates the decisions for a Job of a cluster. The URL of the store is only for messages. */
  public StoreDecisions(ClusterKey cluster, String url, StoreContents contents, Instant now) {
    this.cluster = cluster;
    this.url = url;
    this.contents = contents;
    this.now = now;
  }

  /**
   * Returns the operations that remove the directories of the owner's earlier failed attempts. The
   * backup continues even if a removal fails. This method needs only the names of the files, and no
   * manifest.
   *
   * @param owner as in {@link StoreLayout#ownerFile}
   */
  public List<StoreOperation.RemoveDirectory> cleanUp(BackupId attempt, String owner) {
    return contents.directories().stream()
        .filter(id -> !id.equals(attempt) && !id.startedAt().isAfter(attempt.startedAt()))
        .filter(id -> isOwnedBy(id, owner) && !contents.isBackup(id))
        .map(StoreOperation.RemoveDirectory::new)
        .toList();
  }

  /**
   * Returns the write of the owner file, which shows who created the directory. An attempt writes
   * this file before its data.
   */
  public StoreOperation.WriteFile claim(BackupId attempt, String owner) {
    return marker(attempt, StoreLayout.ownerFile(cluster, owner));
  }

  /** Writes the manifest of an attempt whose data is in the store. */
  public Decision complete(JobTask.Backup task, BackupId id, BackupData data) {
    long written = data.namespaces().stream().mapToLong(BackupData.Namespace::files).sum();
    if (data.checksums().size() != written) {
      return new Decision(
          List.of(),
          failed(
              FailureReason.JOB_FAILED,
              "%s/%s has %d of the %d files that were written"
                  .formatted(url, id, data.checksums().size(), written)));
    }
    BackupHistory history = history(contents);
    BackupLineage lineage = history.lineageOf(task.origin(), data, task.restore());
    BackupManifest manifest =
        new BackupManifest(cluster, data, task.origin(), lineage, source(task));
    List<String> warnings =
        lineage.state().isGood()
            ? List.of()
            : List.of(
                warning(
                    new UnconfirmedBackup(
                        id, lineage.state(), history.countsInDoubt(task.origin(), data))));
    BackupSummary summary = data.summary(id, warnings);
    return new Decision(
        List.of(
            new StoreOperation.WriteFile(
                StoreLayout.path(id, StoreLayout.MANIFEST), manifest.print(id)),
            marker(id, StoreLayout.COMPLETE)),
        task.origin().lacksBins(data)
            ? new JobResult.BinsMissing(summary)
            : new JobResult.BackedUp(summary));
  }

  private static JsonObject source(JobTask.Backup task) {
    return JsonObject.build()
        .put("backupName", task.backupName())
        .putText("scheduleName", task.scheduleName())
        .put("startTime", task.startedAt().toString())
        .put("clusterKey", task.servers().clusterKey())
        .put("clusterSpec", withoutEnvValues("", task.clusterSpec()))
        .build();
  }

  /**
   * Removes the values of environment variables from the copy of the spec. A variable can hold a
   * password, and more people may read the store than the spec.
   */
  static JsonValue withoutEnvValues(String field, JsonValue value) {
    if (value instanceof JsonArray list) {
      return JsonArray.of(list.items().stream().map(one -> withoutEnvValues(field, one)).toList());
    }
    if (value instanceof JsonObject object) {
      JsonObjectBuilder copy = JsonObject.build();
      object.entries().forEach((name, child) -> copy.put(name, withoutEnvValues(name, child)));
      return field.equals("env") ? copy.build().without("value") : copy.build();
    }
    return value;
  }

  /**
   * Finds the backup to restore. The result is {@code NoBackup} only if the store has no backup of
   * any cluster.
   */
  public JobResult find(JobTask.Find task) {
    if (task.backup().isPresent()) {
      return find(task.backup().get(), List.of());
    }
    BackupHistory history = history(contents);
    Optional<StoredBackup> chosen = history.toRestore();
    if (chosen.isPresent()) {
      List<String> warnings = new ArrayList<>();
      history.unconfirmed().map(StoreDecisions::warning).ifPresent(warnings::add);
      List<BackupId> future = history.inState(BackupState.DATED_IN_FUTURE);
      if (!future.isEmpty()) {
        warnings.add(future.getLast() + " was left out, because it is dated in the future");
      }
      return find(chosen.get().id(), warnings);
    }
    List<StoredBackup> all = BackupHistory.ofAllClusters(contents, now);
    if (all.isEmpty()) {
      return new JobResult.NoBackup();
    }
    StoredBackup newest = all.getLast();
    return failed(
        FailureReason.BACKUP_NOT_FOUND,
        "%s has no good backup of cluster %s. To restore another backup, set backupId; the newest is %s of cluster %s%s"
            .formatted(
                url,
                cluster,
                newest.id(),
                clusterOf(newest),
                newest.state() == BackupState.BINS_MISSING
                    ? ", but " + newest.state().cause()
                    : ""));
  }

  private JobResult find(BackupId id, List<String> warnings) {
    Optional<BackupData> data = data(id);
    if (data.isEmpty()) {
      return unreadable(id);
    }
    Optional<JobResult.Failed> invalid = checkNames(id, data.get());
    return invalid.isPresent()
        ? invalid.get()
        : new JobResult.Found(data.get().summary(id, warnings));
  }

  private Optional<JobResult.Failed> checkNames(BackupId id, BackupData data) {
    return data.invalidName()
        .map(
            problem ->
                failed(
                    FailureReason.INVALID_NAME,
                    "The manifest of %s/%s may be forged: %s. Nothing was restored"
                        .formatted(url, id, problem)));
  }

  /**
   * Returns what the manifest of a backup records about the data; empty if the manifest is
   * unreadable.
   */
  public Optional<BackupData> data(BackupId id) {
    return StoredBackup.read(contents, id).manifest().map(BackupManifest::data);
  }

  /**
   * Returns why a backup must not be restored. absctl restores every file in the directory, so an
   * additional file is damage too. This method reads only the manifest of this backup.
   *
   * @param actual the checksums of the files in the store, as in {@link BackupData#checksums}
   */
  public Optional<JobResult.Failed> verify(BackupId id, Map<String, String> actual) {
    Optional<BackupData> data = data(id);
    if (data.isEmpty()) {
      return Optional.of(unreadable(id));
    }
    // The manifest may have been replaced since an earlier Job found the backup.
    Optional<JobResult.Failed> invalid = checkNames(id, data.get());
    if (invalid.isPresent()) {
      return invalid;
    }
    Map<String, String> expected = data.get().checksums();
    SortedSet<String> files = new TreeSet<>(expected.keySet());
    files.addAll(actual.keySet());
    for (String file : files) {
      if (!actual.containsKey(file)) {
        return Optional.of(damaged(id + "/" + file + " is missing"));
      }
      if (!expected.containsKey(file)) {
        return Optional.of(damaged(id + "/" + file + " is not in the manifest"));
      }
      if (!actual.get(file).equals(expected.get(file))) {
        return Optional.of(damaged(id + "/" + file + " does not match its checksum"));
      }
    }
    return Optional.empty();
  }

  private JobResult.Failed unreadable(BackupId id) {
    if (!contents.isBackup(id)) {
      return failed(
          FailureReason.BACKUP_NOT_FOUND,
          "%s/%s has no manifest.json, so it is not a complete backup".formatted(url, id));
    }
    BackupState state = StoredBackup.read(contents, id).state();
    return damaged(id + " cannot be read, because " + state.cause());
  }

  private JobResult.Failed damaged(String problem) {
    return failed(FailureReason.BACKUP_DAMAGED, url + "/" + problem + ". Nothing was restored");
  }

  /**
   * Lists the backups of a schedule. If the task names a backup whose data the user has confirmed
   * as right, that confirmation is first recorded in the store.
   */
  public Decision list(JobTask.ListBackups task) {
    List<StoreOperation> confirmation = confirm(task.confirm());
    BackupHistory history = history(contents.after(confirmation));
    List<BackupId> deletable = inOrderOfDeletion(history, task.scheduleName());
    List<BackupId> kept = owned(history, BackupState.KEPT, task.scheduleName()).toList();
    return new Decision(
        confirmation,
        new JobResult.Listed(
            deletable.size(),
            deletable.stream().limit(JobReport.MAX_LISTED).toList(),
            history.unconfirmed(),
            kept.subList(Math.max(0, kept.size() - JobReport.MAX_KEPT_LISTED), kept.size())));
  }

  /**
   * Describes as many backups as fit into the result, newest first. A confirmation in the task is
   * recorded first, as in {@link #list}.
   */
  public Decision describe(JobTask.Describe task) {
    List<StoreOperation> confirmation = confirm(task.confirm());
    List<StoredBackup> backups =
        BackupHistory.ofAllClusters(contents.after(confirmation), now).reversed().stream()
            .filter(one -> task.before().map(end -> one.id().compareTo(end) < 0).orElse(true))
            .toList();
    List<List<String>> rows = new ArrayList<>();
    int length = 0;
    for (StoredBackup backup : backups) {
      List<String> row = row(backup);
      length += JsonPrinter.print(JsonArray.ofTexts(row)).length() + 1;
      if (length > JobReport.MAX_ROWS_LENGTH) {
        break;
      }
      rows.add(row);
    }
    return new Decision(confirmation, new JobResult.Described(backups.size(), rows));
  }

  private static List<String> row(StoredBackup backup) {
    String line = backup.manifest().map(one -> one.lineage().line()).orElse("-");
    String records =
        backup.manifest().stream()
            .flatMap(one -> one.data().namespaces().stream())
            .map(one -> one.name() + ":" + one.records())
            .collect(Collectors.joining(","));
    return List.of(
        backup.id().text(),
        clusterOf(backup),
        backup.state().text(),
        line.substring(0, Math.min(LINE_LENGTH, line.length())),
        records.isEmpty() ? "-" : records);
  }

  /**
   * Deletes backups. Each manifest is deleted before its data, so that a complete backup always has
   * its files. The store may have changed since the operator selected the backups, so any backup
   * that must now stay is skipped.
   */
  public Decision delete(JobTask.Delete task) {
    BackupHistory history = history(contents);
    List<BackupId> deletable = inOrderOfDeletion(history, task.scheduleName());
    List<StoreOperation> operations = new ArrayList<>();
    List<BackupId> skipped = new ArrayList<>();
    for (BackupId id : task.backups()) {
      // A backup may be deleted only while the cluster's newest backup is good. The last backup in
      // the order of deletion always stays.
      boolean replaced =
          history.unconfirmed().isEmpty()
              && deletable.contains(id)
              && !deletable.getLast().equals(id);
      if (contents.isBackup(id) && !replaced) {
        skipped.add(id);
      } else if (isOwnedBy(id, task.scheduleName())) {
        Stream.of(StoreLayout.COMPLETE, StoreLayout.MANIFEST)
            .filter(file -> contents.has(id, file))
            .map(file -> new StoreOperation.DeleteFile(StoreLayout.path(id, file)))
            .forEach(operations::add);
        operations.add(new StoreOperation.RemoveDirectory(id));
      }
    }
    return new Decision(operations, new JobResult.Deleted(skipped));
  }

  private List<StoreOperation> confirm(Optional<BackupId> id) {
    return id.map(one -> history(contents).confirm(one)).orElse(List.of());
  }

  private List<BackupId> inOrderOfDeletion(BackupHistory history, String schedule) {
    return Stream.concat(
            owned(history, BackupState.SUPERSEDED, schedule),
            owned(history, BackupState.GOOD, schedule))
        .toList();
  }

  private Stream<BackupId> owned(BackupHistory history, BackupState state, String schedule) {
    return history.inState(state).stream().filter(id -> isOwnedBy(id, schedule));
  }

  private boolean isOwnedBy(BackupId id, String owner) {
    return contents.has(id, StoreLayout.ownerFile(cluster, owner));
  }

  private BackupHistory history(StoreContents store) {
    return BackupHistory.of(store, cluster, now);
  }

  private static StoreOperation.WriteFile marker(BackupId id, String file) {
    return new StoreOperation.WriteFile(StoreLayout.path(id, file), id + "\n");
  }

  private static String clusterOf(StoredBackup backup) {
    return backup.cluster().map(ClusterKey::toString).orElse("unknown");
  }

  private static String warning(UnconfirmedBackup backup) {
    return backup.describe() + "; see acko backup list";
  }

  private static JobResult.Failed failed(FailureReason reason, String message) {
    return new JobResult.Failed(new Failure.PodFailed(reason, message));
  }
}
