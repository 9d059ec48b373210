package io.acko.domain.backup;

import io.acko.domain.backup.job.JobResult;
import io.acko.domain.backup.job.JobTask;
import io.acko.domain.backup.job.StoreDecisions;
import io.acko.domain.backup.store.BackupData;
import io.acko.domain.backup.store.BackupHistory;
import io.acko.domain.backup.store.BackupOrigin;
import io.acko.domain.backup.store.StoreContents;
import io.acko.domain.backup.store.StoreLayout;
import io.acko.domain.backup.store.StoreOperation;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.BackupId;
import io.acko.domain.spec.BackupScheduleSpec;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.BackupState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** A store in memory, on which the real decisions of a schedule and its Jobs act. */
final class ScheduledStore {
  static final ClusterKey CLUSTER = new ClusterKey("shop", "demo");
  static final ClusterKey FOREIGN = new ClusterKey("staging", "demo");
  static final String SCHEDULE = "nightly";
  static final Map<String, String> CHECKSUMS = Map.of("test/0.asb", "aa", "test/1.asb", "bb");

  /** The ways in which a manifest becomes unreadable. */
  enum Damage {
    CHANGED,
    TRUNCATED,
    EMPTIED,
    MISSING,
    NEWER_FORMAT
  }

  StoreContents contents = StoreContents.EMPTY;
  Instant now = Instant.parse("2026-01-01T00:00:00Z");
  int maxDropPercent = BackupScheduleSpec.DEFAULT_MAX_RECORD_DROP_PERCENT;
  List<String> caches = List.of();
  boolean acceptsMissingBins;
  long missingBins;
  JsonObject clusterSpec = JsonObject.EMPTY;

  private Uid uid = new Uid("first");
  private Instant noLossSince = Instant.EPOCH;
  private Optional<BackupHistory.Restore> restore = Optional.empty();

  StoreDecisions decisions() {
    return decisions(CLUSTER);
  }

  private StoreDecisions decisions(ClusterKey cluster) {
    return new StoreDecisions(cluster, "s3://backups", contents, now);
  }

  BackupId backUp(long records) {
    return backUp(CLUSTER, SCHEDULE, Duration.ZERO, records);
  }

  BackupId backUp(ClusterKey cluster, String owner, Duration clockError, long records) {
    BackupId id = attempt(cluster, owner, clockError);
    apply(decisions(cluster).complete(task(), id, data(records, missingBins, CHECKSUMS)));
    return id;
  }

  /** Backs up namespaces, which a function describes for the time of the backup. */
  BackupId backUp(Function<Instant, List<BackupData.Namespace>> namespaces) {
    BackupId id = attempt(CLUSTER, SCHEDULE, Duration.ZERO);
    var data = new BackupData("8.1.1.1", 0, namespaces.apply(now), "", new TreeMap<>(), List.of());
    apply(decisions().complete(task(), id, data));
    return id;
  }

  /** Starts a backup, and leaves it without a manifest. */
  BackupId attempt(ClusterKey cluster, String owner, Duration clockError) {
    BackupId id = new BackupId(BackupId.prefix(tick().plus(clockError), owner) + "-5f0c2a9e");
    contents = contents.after(decisions(cluster).cleanUp(id, owner));
    contents = contents.after(List.of(decisions(cluster).claim(id, owner)));
    return id;
  }

  JobTask.Backup task() {
    return new JobTask.Backup(
        "nightly-1",
        Optional.of(SCHEDULE),
        now,
        new JobTask.Servers(List.of(), "A1B2", "aerospike:ce-8.1.1.1"),
        List.of("test"),
        new BackupOrigin(uid, noLossSince, maxDropPercent, caches, acceptsMissingBins),
        restore,
        clusterSpec);
  }

  static BackupData data(long records, Map<String, String> checksums) {
    return data(records, /* missingBins= */ 0, checksums);
  }

  private static BackupData data(long records, long missingBins, Map<String, String> checksums) {
    return new BackupData(
        "8.1.1.1",
        13,
        List.of(
            new BackupData.Namespace(
                "test", records, 1, 3, 2, 9_000_000_000L, missingBins, Optional.empty())),
        "ns=test:indexname=by \"ü\"",
        new TreeMap<>(checksums),
        List.of());
  }

  void reportLoss() {
    noLossSince = tick();
    restore = Optional.empty();
  }

  void recreateCluster() {
    uid = new Uid("created-" + tick());
    reportLoss();
  }

  void restore(BackupId id) {
    restore = Optional.of(new BackupHistory.Restore(id, tick()));
  }

  JobResult.Listed list(Optional<BackupId> confirm) {
    return (JobResult.Listed) apply(decisions().list(new JobTask.ListBackups(SCHEDULE, confirm)));
  }

  JobResult.Listed confirm(BackupId id) {
    return list(Optional.of(id));
  }

  /** Runs both Jobs of the retention, and returns what the first one has listed. */
  JobResult.Listed retain(int maxCount) {
    JobResult.Listed listed = list(Optional.empty());
    var retention =
        new BackupScheduleSpec.Retention(
            Optional.of(maxCount), Optional.empty(), maxDropPercent, acceptsMissingBins);
    List<BackupId> selected = RetentionPolicy.select(retention, listed, now);
    if (!selected.isEmpty()) {
      delete(selected);
    }
    return listed;
  }

  JobResult delete(List<BackupId> ids) {
    return apply(decisions().delete(new JobTask.Delete(SCHEDULE, ids)));
  }

  JobResult find() {
    return decisions().find(new JobTask.Find(Optional.empty()));
  }

  /** Returns the ID of the backup that a restore would pick, or the reason of its failure. */
  String found() {
    return switch (find()) {
      case JobResult.Found(var backup) -> backup.id().text();
      case JobResult.Failed(var failure) -> failure.reason().text();
      case JobResult other -> other.toString();
    };
  }

  BackupState state(BackupId id) {
    return BackupHistory.ofAllClusters(contents, now).stream()
        .filter(one -> one.id().equals(id))
        .findAny()
        .orElseThrow()
        .state();
  }

  List<BackupId> backups() {
    return contents.directories().stream().filter(contents::isBackup).toList();
  }

  void damage(BackupId id, Damage damage) {
    switch (damage) {
      case CHANGED -> edit(id, text -> text.replace("\"records\":", "\"records\":1"));
      case TRUNCATED -> edit(id, text -> text.substring(0, text.length() / 2));
      case EMPTIED -> edit(id, _ -> "");
      case MISSING -> deleteFile(id, StoreLayout.MANIFEST);
      case NEWER_FORMAT -> edit(id, _ -> "{\"formatVersion\":2}");
    }
  }

  void deleteFile(BackupId id, String file) {
    contents = contents.after(List.of(new StoreOperation.DeleteFile(StoreLayout.path(id, file))));
  }

  String manifest(BackupId id) {
    return Objects.requireNonNull(contents.files().get(id + "/manifest.json"));
  }

  void edit(BackupId id, UnaryOperator<String> change) {
    String text = change.apply(manifest(id));
    contents = contents.after(List.of(new StoreOperation.WriteFile(id + "/manifest.json", text)));
  }

  private JobResult apply(StoreDecisions.Decision decision) {
    contents = contents.after(decision.operations());
    return decision.result();
  }

  private Instant tick() {
    now = now.plus(Duration.ofHours(2));
    return now;
  }
}
