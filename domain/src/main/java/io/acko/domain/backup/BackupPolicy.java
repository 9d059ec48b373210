package io.acko.domain.backup;

import io.acko.domain.backup.job.JobResult;
import io.acko.domain.backup.job.JobTask;
import io.acko.domain.backup.store.BackupHistory;
import io.acko.domain.backup.store.BackupOrigin;
import io.acko.domain.disruption.checks.BackupChecks;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.BackupResource;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.spec.BackupDestination;
import io.acko.domain.spec.RestoreSpec;
import io.acko.domain.status.BackupPhase;
import io.acko.domain.status.BackupStatus;
import io.acko.domain.status.BackupSummary;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Reconciles an AerospikeBackup.
 *
 * <p>The operator waits until the cluster is stable, and then starts a Job. The Job copies the
 * records and finally writes {@code manifest.json}, which marks the backup as complete. If an
 * Aerospike node has joined or left in the meantime, the Job does not write that file, and the
 * attempt fails.
 */
final class BackupPolicy {
  private final BackupResource.Backup backup;
  private final BackupObservation observed;
  private final JobAttemptPolicy job;

  BackupPolicy(BackupResource.Backup backup, BackupObservation observed, JobAttemptPolicy job) {
    this.backup = backup;
    this.observed = observed;
    this.job = job;
  }

  BackupPlan plan() {
    if (backup.status().phase() == BackupPhase.COMPLETED) {
      // Editing a completed backup starts nothing. But GitOps tools wait until observedGeneration
      // is updated.
      BackupStatus status = backup.status().withGeneration(backup.metadata().generation());
      return job.done()
          .plan(new BackupResource.Backup(backup.metadata(), backup.spec(), status), observed);
    }
    return job.advance(this::next, this::ended, this::report);
  }

  private BackupPlan next(ObservedCluster cluster) {
    return otherTransfer(cluster)
        .map(this::report)
        .orElseGet(
            () ->
                switch (stable(cluster)) {
                  case Reading.Known<StableCluster>(var stable) -> start(stable);
                  case Reading.Unknown<StableCluster>(String why) ->
                      report(job.waitingForCluster(why));
                });
  }

  private Reading<StableCluster> stable(ObservedCluster cluster) {
    return BackupChecks.reasonToDelayBackup(cluster.resource())
        .<Reading<StableCluster>>map(Reading.Unknown::new)
        .orElseGet(() -> StableCluster.of(cluster, observed.now()));
  }

  /**
   * Returns a waiting state if a restore into the cluster is unfinished, or if another backup is
   * running; empty otherwise. A backup of a partly restored cluster would lack records, but it
   * would become the newest backup and replace a good one.
   */
  private Optional<JobProgress> otherTransfer(ObservedCluster cluster) {
    return observed
        .othersOfCluster(BackupResource.Restore.class)
        .filter(restore -> restore.status().backup().isPresent())
        .filter(
            restore ->
                RestorePolicy.isInProgress(restore, observed)
                    || RestorePolicy.hasLeftPartialData(restore, cluster, observed))
        .map(
            restore ->
                job.waiting(
                    BackupReason.WAITING_FOR_RESTORE,
                    "AerospikeRestore %s has not completed. Wait for it, or delete it if the cluster's data is complete"
                        .formatted(restore.metadata().name())))
        .findFirst()
        .or(job::waitingForRunningBackup);
  }

  private BackupPlan start(StableCluster cluster) {
    ClusterResource resource = cluster.observed().resource();
    JobTask task =
        new JobTask.Backup(
            backup.metadata().name(),
            backup.scheduleName(),
            observed.statusTime(),
            cluster.servers(),
            cluster.namespaces(),
            origin(resource),
            lastRestore(resource),
            resource.spec().document());
    JobProgress started = job.start(task, destination(), backup.spec().job(), JsonObject.EMPTY);
    return started.createsJob()
        ? report(started, backup.status().withAttempt(resource.uid(), observed.statusTime()))
        : report(started);
  }

  private BackupOrigin origin(ClusterResource cluster) {
    return new BackupOrigin(
        cluster.uid(),
        noLossSince(cluster),
        RetentionPolicy.maxDropPercent(destination(), observed),
        List.copyOf(cluster.spec().lifecycle().cacheNamespaces()),
        RetentionPolicy.acceptsMissingBins(destination(), observed));
  }

  /**
   * Returns the time since which the cluster has reported no loss of records. If the cluster's
   * status has no such time, returns the present time.
   */
  private Instant noLossSince(ClusterResource cluster) {
    return cluster.status().milestones().noLossSince().orElse(observed.statusTime());
  }

  /**
   * Returns the newest completed restore of a whole backup into this cluster. A restore does not
   * count if it started before the cluster last lost records.
   */
  private Optional<BackupHistory.Restore> lastRestore(ClusterResource cluster) {
    Function<BackupStatus, Instant> start = status -> status.startTime().orElse(Instant.MIN);
    return observed
        .othersOfCluster(BackupResource.Restore.class)
        .filter(one -> one.spec().namespaces().isEmpty() && one.spec().sets().isEmpty())
        // A restore that keeps existing records does not count. Those records may be default values
        // that an application wrote after the data loss.
        .filter(one -> one.spec().existingRecords() != RestoreSpec.ExistingRecords.KEEP)
        .map(BackupResource.Restore::status)
        .filter(status -> status.phase() == BackupPhase.COMPLETED)
        .filter(status -> status.clusterUid().equals(Optional.of(cluster.uid())))
        .filter(status -> !start.apply(status).isBefore(noLossSince(cluster)))
        .max(Comparator.comparing(start))
        .flatMap(
            status ->
                status
                    .backup()
                    .map(one -> new BackupHistory.Restore(one.id(), start.apply(status))));
  }

  private BackupPlan ended(JobResult result) {
    if (result instanceof JobResult.BinsMissing(BackupSummary stored)) {
      return lacksBins(stored.withLocation(destination().url(stored.id())));
    }
    if (!(result instanceof JobResult.BackedUp(BackupSummary stored))) {
      return report(job.failed(result));
    }
    BackupSummary summary = stored.withLocation(destination().url(stored.id()));
    String message = "Backed up " + summary.records() + " records to " + summary.location();
    return report(
        job.succeeded(BackupReason.BACKED_UP, message, summary.warnings()),
        backup.status().withBackup(summary));
  }

  /** Fails the backup. Its status still names the files, so that a user can restore them. */
  private BackupPlan lacksBins(BackupSummary summary) {
    String message =
        "%s. Its files are kept in %s"
            .formatted(String.join(". ", summary.warnings()), summary.location());
    return report(
        job.failed(new Failure.Rejected(FailureReason.BINS_MISSING, message)),
        backup.status().withBackup(summary));
  }

  /**
   * Returns the destination. It is present, because the spec was valid when the attempt started.
   */
  private BackupDestination destination() {
    return backup.spec().destination().orElseThrow();
  }

  private BackupPlan report(JobProgress progress) {
    return report(progress, backup.status());
  }

  private BackupPlan report(JobProgress progress, BackupStatus status) {
    return progress.plan(
        new BackupResource.Backup(
            backup.metadata(), backup.spec(), progress.status(status, observed)),
        observed);
  }
}
