package io.acko.application.usecase;

import io.acko.application.port.kubernetes.BackupRepository;
import io.acko.application.port.kubernetes.ClusterObserver;
import io.acko.application.port.kubernetes.JobRepository;
import io.acko.application.port.kubernetes.UnwatchedResourceReader;
import io.acko.application.port.runtime.AerospikeInfoReader;
import io.acko.application.port.runtime.CronCalendar;
import io.acko.application.port.runtime.LeaderStatus;
import io.acko.application.port.runtime.TimeSource;
import io.acko.application.reconcile.ReconcileTimeouts;
import io.acko.domain.backup.BackupObservation;
import io.acko.domain.backup.BackupPlan;
import io.acko.domain.backup.BackupPlanner;
import io.acko.domain.backup.BackupWrite;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.failure.Reading;
import io.acko.domain.observation.AerospikeEndpoint;
import io.acko.domain.observation.BackupMetadata;
import io.acko.domain.observation.BackupResource;
import io.acko.domain.observation.InheritedLabels;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedJob;
import io.acko.domain.observation.UnwatchedResourceQuery;
import io.acko.domain.plan.Requeue;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.spec.BackupKey;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Use case: reconciles one backup, restore or schedule. */
public final class ReconcileBackup {

  private final BackupPlanner planner;
  private final BackupRepository resources;
  private final JobRepository jobs;
  private final ClusterObserver clusters;
  private final UnwatchedResourceReader unwatched;
  private final AerospikeInfoReader infoReader;
  private final CronCalendar calendar;
  private final LeaderStatus leader;
  private final TimeSource time;

  /** How a reconcile ended. */
  public sealed interface Result {}

  /** Every write has succeeded. */
  public record Finished(Requeue requeue) implements Result {}

  /**
   * A read or write did not succeed, so the reconcile has to be repeated.
   *
   * @param outcome what went wrong. A cache that is stale or not yet synced is routine, and is
   *     reported as a conflict instead of a failure
   */
  public record Interrupted(StepOutcome outcome) implements Result {}

  public ReconcileBackup(
      BackupPlanner planner,
      BackupRepository resources,
      JobRepository jobs,
      ClusterObserver clusters,
      UnwatchedResourceReader unwatched,
      AerospikeInfoReader infoReader,
      CronCalendar calendar,
      LeaderStatus leader,
      TimeSource time) {
    this.planner = planner;
    this.resources = resources;
    this.jobs = jobs;
    this.clusters = clusters;
    this.unwatched = unwatched;
    this.infoReader = infoReader;
    this.calendar = calendar;
    this.leader = leader;
    this.time = time;
  }

  /** Reads, plans and writes. */
  public Result run(BackupKey key) {
    if (!leader.isLeader()) {
      return new Interrupted(StepOutcome.Conflict.NOT_LEADER);
    }
    return switch (resources.read(key)) {
      case ReadResult.NotFound<BackupResource> _ -> new Finished(Requeue.ON_CHANGE);
      case ReadResult.Unknown<BackupResource>(String why) -> notSynced(why);
      case ReadResult.Found<BackupResource>(var resource) ->
          BackupPlanner.isSettled(resource, time.now())
              ? new Finished(Requeue.ON_CHANGE)
              : observe(resource);
    };
  }

  /**
   * Returns the other resources of the same cluster that must be reconciled after this resource has
   * changed:
   *
   * <ul>
   *   <li>The schedules, if a backup has changed. The status of a schedule reports on its backups.
   *   <li>The backups and restores that wait for a retry. A new backup or restore can end their
   *       retries.
   * </ul>
   *
   * <p>The list is empty until the cache is filled.
   */
  public List<BackupKey> affectedBy(BackupResource changed) {
    return resources.list(changed.cluster().namespace()).known().orElse(List.of()).stream()
        .filter(one -> one.cluster().equals(changed.cluster()))
        .filter(one -> !one.metadata().key().equals(changed.metadata().key()))
        .filter(
            one ->
                one instanceof BackupResource.Schedule
                    ? changed instanceof BackupResource.Backup
                    : one.isWaitingToRetry())
        .map(one -> one.metadata().key())
        .toList();
  }

  /**
   * Reads the Job and the cluster, and continues with the plan. The Aerospike nodes are read after
   * the Job, so that their record counts include everything that a finished Job wrote.
   */
  private Result observe(BackupResource resource) {
    BackupMetadata metadata = resource.metadata();
    String namespace = metadata.key().namespace();
    Reading<ObservedJob> job =
        jobs.read(namespace, BackupPlanner.jobName(metadata), metadata.uid());
    if (job instanceof Reading.Unknown<ObservedJob>(String why)) {
      return new Interrupted(
          new StepOutcome.Failed(new Failure.Unexpected("cannot read the Job: " + why)));
    }
    ReadResult<ObservedCluster> cluster = clusters.observe(resource.cluster());
    if (cluster instanceof ReadResult.Unknown<ObservedCluster>(String why)) {
      return notSynced(why);
    }
    boolean mayCreateJob = job.known().flatMap(ObservedJob::job).isEmpty();
    Optional<ObservedCluster> withNodes =
        cluster
            .found()
            .map(one -> mayCreateJob ? withSelectors(one) : one)
            .map(one -> BackupPlanner.needsNodes(resource) ? withNodes(one) : one);
    return switch (resources.list(namespace)) {
      case Reading.Unknown<List<BackupResource>>(String why) -> notSynced(why);
      case Reading.Known<List<BackupResource>>(var neighbors) ->
          execute(
              new BackupObservation(
                  resource,
                  neighbors,
                  withNodes,
                  job.known().orElseThrow(),
                  after -> nextTime(resource, after),
                  Optional.empty(),
                  time.now()));
    };
  }

  /**
   * Adds the label selectors of Services and PDBs, if the spec has pod labels. The pod of a Job
   * inherits those labels, but must not get a label by which a Service or PDB would select it.
   */
  private ObservedCluster withSelectors(ObservedCluster cluster) {
    UnwatchedResourceQuery query =
        InheritedLabels.addTo(UnwatchedResourceQuery.NOTHING, cluster.spec());
    return query.isEmpty()
        ? cluster
        : cluster.withUnwatched(unwatched.read(cluster.resource().key(), query));
  }

  private ObservedCluster withNodes(ObservedCluster cluster) {
    List<AerospikeEndpoint> nodes = cluster.startedServers();
    return nodes.isEmpty()
        ? cluster
        : cluster.withNodes(infoReader.read(nodes, ReconcileTimeouts.NODE_REQUEST));
  }

  private Reading<Instant> nextTime(BackupResource resource, Instant after) {
    return resource instanceof BackupResource.Schedule schedule
        ? calendar.next(schedule.spec().schedule(), schedule.spec().timeZone(), after)
        : new Reading.Unknown<>("not a schedule");
  }

  /**
   * Plans and runs the writes. If a write fails, the method plans once more with that failure, so
   * that the status reports it.
   */
  private Result execute(BackupObservation observed) {
    BackupPlan plan = planner.plan(observed);
    BackupResource written = observed.resource();
    for (BackupWrite write : plan.writes()) {
      StepOutcome outcome =
          leader.isLeader() ? perform(write, written.metadata()) : StepOutcome.Conflict.NOT_LEADER;
      if (!outcome.succeeded()) {
        if (write.isFailureReported()
            && observed.rejection().isEmpty()
            && outcome instanceof StepOutcome.Failed(Failure failure)) {
          var _ = execute(observed.after(written, new BackupObservation.Rejection(write, failure)));
        }
        return new Interrupted(outcome);
      }
      if (write instanceof BackupWrite.UpdateStatus(var updated)
          && outcome instanceof StepOutcome.Done(var version)) {
        written = updated.withVersion(version);
      } else if (write instanceof BackupWrite.Annotate
          && outcome instanceof StepOutcome.Done(var version)) {
        written = written.withVersion(version);
      }
    }
    return new Finished(plan.requeue());
  }

  private StepOutcome perform(BackupWrite write, BackupMetadata about) {
    return switch (write) {
      case BackupWrite.UpdateStatus(var resource) -> resources.updateStatus(resource);
      case BackupWrite.Annotate(String name, String value) ->
          resources.annotate(about, name, value);
      case BackupWrite.CreateJob(var manifest) -> jobs.create(manifest);
      case BackupWrite.DeleteJob(String name, var uid) ->
          jobs.delete(about.key().namespace(), name, uid);
      case BackupWrite.CreateBackup(var key, var labels, var spec) ->
          resources.createBackup(key, labels, spec);
      case BackupWrite.DeleteBackup(var backup) -> resources.deleteBackup(backup);
      case BackupWrite.RemoveRetryTokens _ -> resources.removeRetryTokens(about);
      case BackupWrite.RecordEvent(var event) -> {
        resources.record(about, event);
        yield new StepOutcome.Unchanged();
      }
    };
  }

  private static Result notSynced(String why) {
    return new Interrupted(new StepOutcome.Conflict(why));
  }
}
