package io.acko.domain.backup;

import io.acko.domain.backup.job.JobResult;
import io.acko.domain.backup.job.JobTask;
import io.acko.domain.breaker.BreakerOpenState;
import io.acko.domain.capacity.Assessment;
import io.acko.domain.capacity.Load;
import io.acko.domain.disruption.checks.BackupChecks;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.BackupResource;
import io.acko.domain.observation.BootstrapState;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.spec.BackupDestination;
import io.acko.domain.spec.BackupId;
import io.acko.domain.spec.BackupJobSettings;
import io.acko.domain.spec.RestoreSpec;
import io.acko.domain.status.BackupPhase;
import io.acko.domain.status.BackupStatus;
import io.acko.domain.status.BackupSummary;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Reconciles an AerospikeRestore, in four steps.
 *
 * <ol>
 *   <li>A first Job reads the backup's {@code manifest.json}, which describes its contents.
 *   <li>The operator checks that the Aerospike namespaces exist and have room. By default, they
 *       must also be empty.
 *   <li>A second Job verifies the files and writes the records.
 *   <li>The operator counts the records in the cluster.
 * </ol>
 */
final class RestorePolicy {
  /**
   * The key under which the Job's annotation stores the Aerospike cluster key at the Job's start.
   */
  private static final String CLUSTER_KEY = "clusterKey";

  /**
   * How long before its next attempt a restore with an open circuit breaker counts as in progress
   * again. Until then, other restores need not wait for it, and backups wait only if it may have
   * left partial data. This time is longer than the lag of the operator's cache, so that no other
   * Job starts together with the attempt.
   */
  private static final Duration BEFORE_TRIAL = Duration.ofSeconds(30);

  private final BackupResource.Restore restore;
  private final BackupObservation observed;
  private final JobAttemptPolicy job;

  RestorePolicy(BackupResource.Restore restore, BackupObservation observed, JobAttemptPolicy job) {
    this.restore = restore;
    this.observed = observed;
    this.job = job;
  }

  /** Where the backup is, and the settings with which a Job can read it. */
  private record Source(
      BackupDestination destination, Optional<BackupId> id, BackupJobSettings settings) {}

  /**
   * Returns whether a restore runs or will run soon. A restore that still waits for its
   * AerospikeBackup does not count.
   */
  static boolean isInProgress(BackupResource.Restore restore, BackupObservation observed) {
    return switch (restore.status().phase()) {
      case RUNNING -> true;
      case PENDING ->
          source(restore, observed).isPresent()
              && !isBetweenTrials(restore, observed.now())
              && !JobAttemptPolicy.stopsRetrying(restore, observed);
      case COMPLETED, FAILED -> false;
    };
  }

  private static boolean isBetweenTrials(BackupResource.Restore restore, Instant now) {
    return restore.attempts().breaker().state() instanceof BreakerOpenState open
        && now.plus(BEFORE_TRIAL).isBefore(open.nextTrial());
  }

  /**
   * Returns whether a restore has written to the cluster without completing, and no other restore
   * has completed since.
   */
  static boolean hasLeftPartialData(
      BackupResource.Restore restore, ObservedCluster cluster, BackupObservation observed) {
    Instant started = restore.status().startTime().orElse(Instant.MIN);
    return restore.status().phase() != BackupPhase.COMPLETED
        && hasWrittenTo(restore, cluster)
        && observed
            .othersOfCluster(BackupResource.Restore.class)
            .filter(other -> hasWrittenTo(other, cluster))
            .flatMap(other -> other.status().completionTime().stream())
            .noneMatch(started::isBefore);
  }

  /**
   * Returns the backup that a restore reads or will read; empty if the backup's ID is not known
   * yet.
   */
  static Optional<BackupId> backupId(BackupResource.Restore restore, BackupObservation observed) {
    return restore
        .status()
        .backup()
        .map(BackupSummary::id)
        .or(() -> source(restore, observed).flatMap(Source::id));
  }

  BackupPlan plan() {
    if (restore.status().phase() == BackupPhase.COMPLETED) {
      // Editing a completed restore starts nothing. But GitOps tools wait until observedGeneration
      // is updated.
      BackupStatus status = restore.status().withGeneration(restore.metadata().generation());
      return job.done()
          .plan(new BackupResource.Restore(restore.metadata(), restore.spec(), status), observed);
    }

    return job.advance(this::next, this::ended, this::report);
  }

  private BackupPlan next(ObservedCluster cluster) {
    // The user may have skipped or removed the spec.bootstrap that created this restore. The
    // cluster's reconcile normally deletes the restore then, but not while the cluster is paused or
    // its spec is blocked. The restore must therefore stop by itself.
    if (BootstrapState.isCancelled(cluster.resource(), restore)) {
      return report(
          job.waitingForCluster(
              "its bootstrap was skipped or removed, so this restore makes no further attempt and can be deleted"));
    }
    Optional<Source> source = source(restore, observed);
    if (source.isEmpty()) {
      return report(waitingForSource());
    }
    Optional<BackupSummary> backup = restore.status().backup();
    if (backup.isEmpty()) {
      return report(start(new JobTask.Find(source.get().id()), source.get(), JsonObject.EMPTY));
    }
    return otherTransfer()
        .map(this::report)
        .orElseGet(
            () ->
                whenStable(
                    cluster,
                    job::waitingForCluster,
                    stable -> write(backup.get(), source.get(), stable)));
  }

  private JobProgress waitingForSource() {
    String name = restore.spec().backupName().orElse("");
    return job.waiting(
        BackupReason.WAITING_FOR_BACKUP,
        observed
            .backupNamed(name)
            .map(
                backup ->
                    "AerospikeBackup %s is %s. Only a completed backup can be restored; acko backup list shows the backups in the store"
                        .formatted(name, backup.status().phase().text()))
            .orElse(
                "AerospikeBackup %s does not exist. If it was deleted, create a restore with spec.source instead"
                    .formatted(name)));
  }

  /**
   * Waits for another restore or for a running backup. Restores take turns in the order of their
   * creation, so that two cannot start together.
   */
  private Optional<JobProgress> otherTransfer() {
    return observed
        .othersOfCluster(BackupResource.Restore.class)
        .filter(other -> isInProgress(other, observed))
        .filter(
            other ->
                other.status().phase() == BackupPhase.RUNNING
                    || BackupResource.OLDEST_FIRST.compare(other, restore) < 0)
        .map(
            other ->
                job.waiting(
                    BackupReason.WAITING_FOR_RESTORE,
                    "Waiting for AerospikeRestore " + other.metadata().name() + " to end"))
        .findFirst()
        .or(job::waitingForRunningBackup);
  }

  private BackupPlan write(BackupSummary backup, Source source, StableCluster cluster) {
    Optional<String> disruption = BackupChecks.reasonToDelayJob(cluster.observed().resource());
    if (disruption.isPresent()) {
      return report(job.waitingForCluster(disruption.get()));
    }
    boolean repeated = hasWrittenTo(restore, cluster.observed());
    RestoreSpec spec = restore.spec();
    List<String> stored = backup.namespaces().stream().map(BackupSummary.Namespace::name).toList();
    List<String> names = spec.namespaces().isEmpty() ? stored : spec.namespaces();
    if (!stored.containsAll(names)) {
      return report(
          failed(
              FailureReason.INVALID_SPEC,
              "spec.namespaces is %s, but the backup has only %s".formatted(names, stored)));
    }
    for (String name : names) {
      BackupSummary.Namespace namespace = backup.namespaces().get(stored.indexOf(name));
      Optional<JobProgress> blocker = check(namespace, cluster, repeated);
      if (blocker.isPresent()) {
        return report(blocker.get());
      }
    }
    JobProgress started =
        start(
            new JobTask.Restore(
                backup.id(), cluster.servers(), names, spec.sets(), spec.existingRecords()),
            source,
            JsonObject.build()
                .put(CLUSTER_KEY, cluster.key())
                .put(JobAttemptPolicy.REPEATED, repeated)
                .build());
    return started.createsJob()
        ? report(
            started,
            restore
                .status()
                .withAttempt(cluster.observed().resource().uid(), observed.statusTime()))
        : report(started);
  }

  /**
   * Returns why the backup cannot be restored into a namespace now; empty if it can be restored. A
   * repeated attempt does not require an empty namespace, because it finds the records of the
   * earlier attempt. The attempt keeps those records, and any records that clients have written.
   */
  private Optional<JobProgress> check(
      BackupSummary.Namespace namespace, StableCluster cluster, boolean repeated) {
    String name = namespace.name();
    if (!cluster.namespaces().contains(name)) {
      return failure(
          FailureReason.NAMESPACE_NOT_FOUND,
          "The backup contains namespace %s, but the cluster has only %s"
              .formatted(name, String.join(", ", cluster.namespaces())));
    }
    Optional<Long> records = cluster.records(name).known();
    // The manifest does not record the size of individual sets. If only some sets are restored, the
    // size is taken as 0, which skips the capacity check below.
    Load load =
        restore.spec().sets().isEmpty()
            ? Load.of(namespace.records(), namespace.dataBytes())
            : Load.of(0, 0);
    Optional<Assessment> room =
        cluster.restoring(name, load, restore.spec().existingRecords()).known();
    if (records.isEmpty() || room.isEmpty()) {
      return Optional.of(job.waitingForCluster("the usage of namespace " + name + " is unknown"));
    }
    // A backup made without the operator (PLAIN) reports 0 records, because its count is unknown.
    boolean mayWrite =
        namespace.records() > 0
            || restore.status().backup().orElseThrow().id().equals(BackupId.PLAIN);
    if (records.get() > 0 && mayWrite && !repeated && expectsNoRecords()) {
      return failure(
          FailureReason.NAMESPACE_NOT_EMPTY,
          "Namespace %s already has %d records".formatted(name, records.get()));
    }
    if (cluster.onNodes(name).anyMatch(one -> one.stopWrites().is(true))) {
      return failure(
          FailureReason.NAMESPACE_TOO_SMALL, "Namespace %s is in stop-writes".formatted(name));
    }
    if (load.records() == 0) {
      return Optional.empty();
    }
    boolean isCache = cluster.observed().spec().lifecycle().cacheNamespaces().contains(name);
    // The quotas of sets are ignored, because the manifest does not show which sets the restore
    // writes to, or how much.
    return room.get().breaches().stream()
        .filter(breach -> breach.set().isEmpty())
        .filter(breach -> breach.namespace().equals(name) && !(isCache && breach.evicts()))
        .findFirst()
        .flatMap(
            breach ->
                failure(
                    FailureReason.NAMESPACE_TOO_SMALL,
                    "The backup has %d MiB per replica, and %s"
                        .formatted(
                            Math.ceilDiv(namespace.dataBytes(), 1 << 20),
                            room.get().explain(breach, cluster.observed().schedulingRoom()))));
  }

  private BackupPlan ended(JobResult result) {
    return switch (result) {
      case JobResult.Found(BackupSummary stored) -> found(stored);
      case JobResult.NoBackup _ -> report(noBackup());
      case JobResult.Restored restored ->
          observed
              .cluster()
              .map(
                  cluster ->
                      whenStable(
                          cluster, this::waitingToCount, stable -> report(count(restored, stable))))
              .orElseGet(() -> report(waitingToCount("the cluster does not exist")));
      case JobResult.Failed _,
          JobResult.BackedUp _,
          JobResult.BinsMissing _,
          JobResult.Listed _,
          JobResult.Described _,
          JobResult.Deleted _ ->
          report(job.failed(result));
    };
  }

  /**
   * Records the backup that the first Job has found. The status keeps the id, so that every attempt
   * restores the same backup.
   */
  private BackupPlan found(BackupSummary stored) {
    return source(restore, observed)
        .map(source -> stored.withLocation(source.destination().url(stored.id())))
        .map(
            summary ->
                report(
                    job.succeeded(
                            BackupReason.BACKUP_FOUND,
                            "Found the backup " + summary.location(),
                            List.of())
                        .withState(JobProgress.State.WAITING),
                    restore.status().withBackup(summary)))
        .orElseGet(() -> report(waitingForSource()));
  }

  private JobProgress noBackup() {
    String message =
        "There is no complete backup in "
            + restore.spec().source().map(BackupDestination::url).orElse("the store");
    return restore.spec().allowNoBackup()
        ? job.succeeded(BackupReason.NO_BACKUP_FOUND, message, List.of())
        : failed(FailureReason.BACKUP_NOT_FOUND, message);
  }

  private JobProgress waitingToCount(String why) {
    return job.running(
        BackupReason.WAITING_FOR_CLUSTER, "Waiting to count the restored records: " + why);
  }

  /**
   * Checks that the cluster has the restored records. The Job has counted acknowledged writes, but
   * the failure of an Aerospike node can lose those writes. The total count may not show the loss,
   * because it includes other records. The restore is therefore repeated if any node has joined or
   * left.
   */
  private JobProgress count(JobResult.Restored restored, StableCluster cluster) {
    if (!job.notes().text(CLUSTER_KEY).equals(Optional.of(cluster.key()))) {
      return failed(
          FailureReason.CLUSTER_CHANGED, "An Aerospike node left or joined during the restore");
    }
    for (JobResult.RestoredNamespace namespace : restored.namespaces()) {
      long expected = namespace.written() + namespace.existed();
      Optional<Long> records = cluster.records(namespace.name()).known();
      if (records.isEmpty()) {
        return waitingToCount("an Aerospike node does not report its record count");
      }
      boolean explained =
          cluster
              .onNodes(namespace.name())
              .anyMatch(one -> one.hasDeletes() || one.hasExpirations());
      if (records.get() < expected && !explained) {
        return failed(
            FailureReason.CLUSTER_CHANGED,
            "Namespace %s has only %d of the %d restored records"
                .formatted(namespace.name(), records.get(), expected));
      }
    }
    return result(restored);
  }

  /**
   * Reports the completed restore with its counts and warnings. The restore fails instead if it
   * required empty namespaces, but its first attempt found that some records already existed.
   * Clients must have written those records during the restore.
   */
  private JobProgress result(JobResult.Restored restored) {
    BackupSummary backup = restore.status().backup().orElseThrow();
    List<JobResult.RestoredNamespace> all = restored.namespaces();
    long written = all.stream().mapToLong(JobResult.RestoredNamespace::written).sum();
    long existed = all.stream().mapToLong(JobResult.RestoredNamespace::existed).sum();
    String counts =
        all.stream()
            .map(
                one ->
                    "%s: %d records written, %d already existed, %d expired"
                        .formatted(one.name(), one.written(), one.existed(), one.expired()))
            .collect(Collectors.joining("; "));
    List<String> warnings = new ArrayList<>(backup.warnings());
    warnings.addAll(restored.warnings());
    if (existed > 0 && expectsNoRecords()) {
      if (!job.notes().isTrue(JobAttemptPolicy.REPEATED)) {
        return failed(
            FailureReason.NAMESPACE_NOT_EMPTY,
            "Clients wrote records during the restore, and the clients' records were kept ("
                + counts
                + ")");
      }
      warnings.add(
          "The records that already existed were written by an earlier attempt of this restore, or by clients");
    }
    if (written + existed == 0 && !restore.spec().sets().isEmpty()) {
      warnings.add("The backup has no live record of the sets " + restore.spec().sets());
    }
    return job.succeeded(
        BackupReason.RESTORED,
        "Restored %d records from %s (%s)".formatted(written, backup.location(), counts),
        warnings);
  }

  private boolean expectsNoRecords() {
    return restore.spec().existingRecords() == RestoreSpec.ExistingRecords.FAIL;
  }

  private BackupPlan whenStable(
      ObservedCluster cluster,
      Function<String, JobProgress> wait,
      Function<StableCluster, BackupPlan> then) {
    return switch (StableCluster.of(cluster, observed.now())) {
      case Reading.Known<StableCluster>(var stable) -> then.apply(stable);
      case Reading.Unknown<StableCluster>(String why) -> report(wait.apply(why));
    };
  }

  /** Returns the store that a restore reads; empty while its AerospikeBackup is not complete. */
  static Optional<BackupDestination> store(
      BackupResource.Restore restore, BackupObservation observed) {
    return source(restore, observed).map(Source::destination);
  }

  private static Optional<Source> source(
      BackupResource.Restore restore, BackupObservation observed) {
    RestoreSpec spec = restore.spec();
    return spec.source()
        .map(source -> new Source(source, spec.backupId(), spec.job()))
        .or(
            () ->
                spec.backupName()
                    .flatMap(observed::backupNamed)
                    .flatMap(backup -> source(spec, backup)));
  }

  private static Optional<Source> source(RestoreSpec spec, BackupResource.Backup backup) {
    Optional<BackupId> id = backup.status().backup().map(BackupSummary::id);
    if (id.isEmpty()) {
      return Optional.empty();
    }
    return backup
        .spec()
        .destination()
        .map(destination -> new Source(destination, id, spec.jobFor(backup.spec())));
  }

  private static boolean hasWrittenTo(BackupResource.Restore restore, ObservedCluster cluster) {
    return restore.status().clusterUid().equals(Optional.of(cluster.resource().uid()));
  }

  private JobProgress start(JobTask task, Source source, JsonObject notes) {
    return job.start(task, source.destination(), source.settings(), notes);
  }

  private Optional<JobProgress> failure(FailureReason reason, String message) {
    return Optional.of(failed(reason, message));
  }

  private JobProgress failed(FailureReason reason, String message) {
    return job.failed(new Failure.Rejected(reason, message));
  }

  /**
   * Reports the progress. If the only attempt has ended before its first write, the status forgets
   * that attempt. The next attempt then checks again that the namespaces are empty.
   */
  private BackupPlan report(JobProgress progress) {
    boolean untouched =
        progress.attempts().activeJob().isEmpty() && job.isOnlyAttemptWithoutWrites();
    return report(progress, untouched ? restore.status().withoutAttempt() : restore.status());
  }

  /**
   * Reports the progress. The Job that reads the manifest does not touch the cluster, so the phase
   * stays Pending.
   */
  private BackupPlan report(JobProgress progress, BackupStatus status) {
    JobProgress shown =
        progress.state() == JobProgress.State.RUNNING && status.backup().isEmpty()
            ? progress.withState(JobProgress.State.WAITING)
            : progress;
    return shown.plan(
        new BackupResource.Restore(
            restore.metadata(), restore.spec(), shown.status(status, observed)),
        observed);
  }
}
