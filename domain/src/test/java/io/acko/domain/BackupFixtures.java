package io.acko.domain;

import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.BackupMetadata;
import io.acko.domain.observation.BackupResource;
import io.acko.domain.spec.BackupId;
import io.acko.domain.spec.BackupKind;
import io.acko.domain.spec.BackupSpec;
import io.acko.domain.spec.RestoreSpec;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.BackupPhase;
import io.acko.domain.status.BackupStatus;
import io.acko.domain.status.BackupSummary;
import io.acko.domain.status.Condition;
import io.acko.domain.status.ConditionType;
import io.acko.domain.status.JobAttempts;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Builds backups and restores as the reconcile of {@link Clusters#KEY} observes them. */
public final class BackupFixtures {
  public static final String LOCATION = "s3://backups/demo/20260601T110000Z-nightly-x";

  private static final JsonObject SPEC = Doc.of("{clusterName: demo}");

  private BackupFixtures() {}

  public static BackupResource.Backup backup(String name, BackupStatus status) {
    return new BackupResource.Backup(
        metadata(BackupKind.BACKUP, named(name)), BackupSpec.read(SPEC), status);
  }

  public static BackupResource.Restore restore(String name, BackupStatus status) {
    return restore(named(name).with("spec", SPEC), status);
  }

  /** Returns the restore that the API server stores for a manifest. */
  public static BackupResource.Restore restore(JsonObject manifest, BackupStatus status) {
    return new BackupResource.Restore(
        metadata(BackupKind.RESTORE, manifest), RestoreSpec.read(manifest.map("spec")), status);
  }

  /** Returns the status of an attempt that started at noon and has no backup. */
  public static BackupStatus status(BackupPhase phase, String message) {
    return status(phase, message, Clusters.UID, Clusters.NOON, Optional.empty());
  }

  /** Returns the status after 7 records were written to or read from {@link #LOCATION}. */
  public static BackupStatus completed(Uid cluster, Instant start) {
    BackupId id = new BackupId("20260601T110000Z-nightly-x");
    BackupSummary backup = new BackupSummary(id, LOCATION, "8.1.2.0", 7, 100, List.of(), List.of());
    return status(
        BackupPhase.COMPLETED, "7 records, " + LOCATION, cluster, start, Optional.of(backup));
  }

  private static BackupStatus status(
      BackupPhase phase,
      String message,
      Uid cluster,
      Instant start,
      Optional<BackupSummary> backup) {
    boolean done = phase == BackupPhase.COMPLETED;
    return new BackupStatus(
        phase,
        1,
        List.of(
            new Condition(
                ConditionType.READY, Condition.Status.of(done), phase.text(), message, 1, start)),
        JobAttempts.NONE,
        Optional.of(cluster),
        Optional.of(start),
        Optional.of(start.plusSeconds(60)).filter(_ -> done),
        backup,
        false);
  }

  private static JsonObject named(String name) {
    return JsonObject.of("metadata", JsonObject.of("name", name));
  }

  private static BackupMetadata metadata(BackupKind kind, JsonObject object) {
    return BackupMetadata.read(
        kind,
        object.overlaidBy(
            Doc.of(
                "{metadata: {namespace: data, uid: uid-job, resourceVersion: 5, generation: 1}}")));
  }
}
