package io.acko.domain.backup.job;

import io.acko.domain.backup.store.BackupOrigin;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.BackupDestination;
import io.acko.domain.spec.BackupId;
import io.acko.domain.spec.BackupJobSettings;
import io.acko.domain.spec.ClusterKey;
import io.acko.domain.spec.RestoreSpec;
import io.acko.domain.spec.Uid;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Inputs of backup Jobs for tests. */
public final class SampleJobs {
  public static final BackupId ID = new BackupId("20260101T000000Z-nightly-1-5f0c2a9e");
  public static final String IMAGE = "registry.example/acko:1";
  public static final String CLUSTER_KEY = "A1B2C3D4E5F6";
  public static final BackupDestination S3 =
      new BackupDestination.S3(
          "backups",
          "demo",
          Optional.empty(),
          Optional.empty(),
          Optional.of("keys"),
          Optional.empty());
  public static final BackupDestination PVC = new BackupDestination.Pvc("backups", "");

  public static final BackupOrigin ORIGIN =
      new BackupOrigin(
          new Uid("first"), Instant.EPOCH, 33, List.of(), /* acceptsMissingBins= */ false);
  private static final List<String> NAMESPACES = List.of("test", "cache");
  private static final List<JobTask.Node> NODES = List.of(new JobTask.Node("demo-0-0", 3000));

  private SampleJobs() {}

  /** Returns a Job in the namespace {@code shop}. */
  public static BackupJob job(
      BackupDestination destination, BackupJobSettings settings, JobTask task) {
    BackupJob.Owner owner = new BackupJob.Owner("AerospikeBackup", "nightly-1", new Uid("uid-1"));
    return new BackupJob(
        new ClusterKey("shop", "demo"),
        "nightly-1",
        owner,
        destination,
        settings,
        IMAGE,
        false,
        task);
  }

  /** Returns a backup of the namespaces {@code test} and {@code cache} on a day of January. */
  public static JobTask.Backup backup(
      String schedule, int day, List<JobTask.Node> nodes, String key, JsonObject spec) {
    return backup(schedule, day, nodes, key, spec, ORIGIN);
  }

  public static JobTask.Backup backup(
      String schedule,
      int day,
      List<JobTask.Node> nodes,
      String key,
      JsonObject spec,
      BackupOrigin origin) {
    return new JobTask.Backup(
        schedule + "-" + day,
        Optional.of(schedule),
        Instant.parse("2026-01-%02dT00:00:00Z".formatted(day)),
        servers(nodes, key),
        NAMESPACES,
        origin,
        Optional.empty(),
        spec);
  }

  /** Returns one task of each kind. */
  public static List<JobTask> tasks() {
    return List.of(
        backup("nightly", 1, NODES, CLUSTER_KEY, JsonObject.EMPTY),
        new JobTask.Find(Optional.empty()),
        restore(ID, NODES, CLUSTER_KEY, false),
        new JobTask.ListBackups("nightly", Optional.empty()),
        new JobTask.Delete("nightly", List.of(ID)),
        new JobTask.Describe(Optional.empty(), Optional.empty()));
  }

  public static JobTask restore(
      BackupId id, List<JobTask.Node> nodes, String key, boolean overwrite, String... sets) {
    return new JobTask.Restore(
        id,
        servers(nodes, key),
        NAMESPACES,
        List.of(sets),
        overwrite ? RestoreSpec.ExistingRecords.OVERWRITE : RestoreSpec.ExistingRecords.FAIL);
  }

  private static JobTask.Servers servers(List<JobTask.Node> nodes, String key) {
    return new JobTask.Servers(nodes, key, "aerospike:ce-8.1.1.1");
  }
}
