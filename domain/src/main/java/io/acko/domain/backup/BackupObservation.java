package io.acko.domain.backup;

import io.acko.domain.failure.Failure;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.BackupResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedJob;
import io.acko.domain.reconcile.report.RejectedFields;
import io.acko.domain.spec.BackupJobSettings;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Everything that one reconcile of a backup, restore or schedule has read.
 *
 * @param neighbors the backups, restores and schedules in the same namespace
 * @param cluster the cluster that the resource refers to; empty if that cluster does not exist
 * @param cron for a schedule, returns the first scheduled time after a given time
 * @param rejection the write that has failed in this reconcile. After such a failure, the reconcile
 *     is planned a second time
 */
public record BackupObservation(
    BackupResource resource,
    List<BackupResource> neighbors,
    Optional<ObservedCluster> cluster,
    ObservedJob job,
    Function<Instant, Reading<Instant>> cron,
    Optional<Rejection> rejection,
    Instant now) {

  /** A write that the API server rejected or did not answer. */
  public record Rejection(BackupWrite write, Failure failure) {}

  public BackupObservation {
    neighbors = List.copyOf(neighbors);
  }

  /** Returns the observation after a failed write, with the resource as it was last written. */
  public BackupObservation after(BackupResource written, Rejection failed) {
    return new BackupObservation(written, neighbors, cluster, job, cron, Optional.of(failed), now);
  }

  /** Returns an observation of another resource of the same cluster. The result contains no Job. */
  BackupObservation of(BackupResource other) {
    return new BackupObservation(
        other, neighbors, cluster, ObservedJob.NONE, cron, Optional.empty(), now);
  }

  /** Returns the other resources of a kind in the namespace, oldest first. */
  <T extends BackupResource> Stream<T> others(Class<T> kind) {
    return neighbors.stream()
        .filter(other -> !other.metadata().key().equals(resource.metadata().key()))
        .filter(kind::isInstance)
        .sorted(BackupResource.OLDEST_FIRST)
        .map(kind::cast);
  }

  /** Returns the other resources of a kind that refer to the same cluster, oldest first. */
  <T extends BackupResource> Stream<T> othersOfCluster(Class<T> kind) {
    return others(kind).filter(other -> other.clusterName().equals(resource.clusterName()));
  }

  /** Returns why a write of this type has failed in this reconcile. */
  Optional<Failure> rejectionOf(Class<? extends BackupWrite> type) {
    return rejection.filter(one -> type.isInstance(one.write())).map(Rejection::failure);
  }

  /** Returns why the Job was not created, with the field of {@code spec.job} that is at fault. */
  Optional<Failure> jobRejection() {
    if (!(rejection.orElse(null)
        instanceof Rejection(BackupWrite.CreateJob(JsonObject job), Failure failure))) {
      return Optional.empty();
    }
    BackupJobSettings settings =
        switch (resource) {
          case BackupResource.Backup backup -> backup.spec().job();
          case BackupResource.Restore restore -> restore.spec().job();
          case BackupResource.Schedule schedule -> schedule.spec().backup().job();
        };
    return Optional.of(RejectedFields.ofJob(settings, job, failure));
  }

  Optional<BackupResource.Backup> backupNamed(String name) {
    return neighbors.stream()
        .filter(BackupResource.Backup.class::isInstance)
        .map(BackupResource.Backup.class::cast)
        .filter(backup -> backup.metadata().name().equals(name))
        .findAny();
  }

  /** Returns the present time in whole seconds, as a status stores it. */
  Instant statusTime() {
    return now.truncatedTo(ChronoUnit.SECONDS);
  }
}
