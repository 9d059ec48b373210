package io.acko.domain.backup;

import io.acko.domain.aerospike.info.NamespaceName;
import io.acko.domain.api.PersistedKey;
import io.acko.domain.backup.job.BackupJob;
import io.acko.domain.backup.job.JobManifest;
import io.acko.domain.backup.job.JobResult;
import io.acko.domain.backup.job.JobResults;
import io.acko.domain.backup.job.JobTask;
import io.acko.domain.backup.store.BackupData;
import io.acko.domain.breaker.BreakerClosedState;
import io.acko.domain.breaker.BreakerHalfOpenState;
import io.acko.domain.breaker.BreakerOpenState;
import io.acko.domain.breaker.CircuitBreaker;
import io.acko.domain.breaker.CircuitBreakerConfig;
import io.acko.domain.breaker.CircuitBreakerDecision;
import io.acko.domain.breaker.CircuitBreakerTransition;
import io.acko.domain.breaker.ForceRetryAnnotation;
import io.acko.domain.breaker.ReconcileInputHash;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonParser;
import io.acko.domain.json.JsonPrinter;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.BackupMetadata;
import io.acko.domain.observation.BackupResource;
import io.acko.domain.observation.InheritedLabels;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.plan.ClusterEvent;
import io.acko.domain.plan.Requeue;
import io.acko.domain.reconcile.report.RemediationHints;
import io.acko.domain.spec.BackupDestination;
import io.acko.domain.spec.BackupJobSettings;
import io.acko.domain.status.BackupPhase;
import io.acko.domain.status.BackupStatus;
import io.acko.domain.status.JobAttempts;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Starts, follows and retries the Jobs of one backup, restore or schedule. Each attempt is one Job.
 *
 * <p>When no earlier Job or pod is left, the operator first counts the new attempt in the status,
 * and then creates the Job. The status write fails if the operator has read a stale status, so an
 * attempt starts at most once. If the operator stops between the two writes, the attempt counts as
 * failed.
 */
final class JobAttemptPolicy {

  /** Annotation of a Job: a JSON object that identifies the attempt that the Job runs. */
  static final String ATTEMPT = PersistedKey.ATTEMPT.key();

  /**
   * The key in the {@link #ATTEMPT} annotation of a restore's Job. Its value is true if an earlier
   * attempt may have written records.
   */
  static final String REPEATED = "repeated";

  private static final String ATTEMPT_FAILED = "AttemptFailed";

  /**
   * The shortest interval for polling a Job or a cluster. The interval grows during a long wait.
   */
  private static final Duration MIN_POLL = Duration.ofSeconds(1);

  private static final Duration MAX_POLL = Duration.ofSeconds(15);

  /**
   * The polling interval is the age of the Job divided by this number: a Job that is 100 seconds
   * old is polled again after 5 seconds. If there is no Job, the age of the resource is used.
   */
  private static final int POLLS_PER_AGE = 20;

  /**
   * The errors which prove that the Job was not created. After any other error, the Job may exist.
   */
  private static final Set<FailureReason> REFUSED =
      Set.of(
          FailureReason.REJECTED_BY_API_SERVER,
          FailureReason.FORBIDDEN,
          FailureReason.QUOTA_EXCEEDED,
          FailureReason.OBJECT_INVALID,
          FailureReason.REQUEST_TOO_LARGE,
          FailureReason.UNRECOGNIZED_REJECTION,
          FailureReason.WEBHOOK_DENIED,
          FailureReason.WEBHOOK_UNAVAILABLE);

  private final BackupObservation observed;
  private final CircuitBreakerConfig config;
  private final String operatorImage;
  private final BackupMetadata owner;
  private final String name;

  /** The attempts that the status of the resource has recorded so far. */
  private final JobAttempts stored;

  private final CircuitBreakerDecision permit;

  JobAttemptPolicy(BackupObservation observed, CircuitBreakerConfig config, String operatorImage) {
    this.observed = observed;
    this.config = config;
    this.operatorImage = operatorImage;
    this.owner = observed.resource().metadata();
    this.name = BackupPlanner.jobName(owner);
    this.stored = observed.resource().attempts();
    this.permit = permit(observed, stored.breaker(), config);
  }

  /**
   * Returns whether the circuit breaker permits an attempt. The breaker remembers the input with
   * which the attempts failed, and allows a new attempt when that input changes. Here the input is
   * the UID and the generation of the resource.
   *
   * <p>The operator version is not part of the input, because users do not expect a failed backup
   * or restore to run after an upgrade.
   *
   * <p>The Jobs of a schedule delete old backups (retention). For a schedule, the input also
   * contains the newest backup, so a failed retention is tried again after each new backup.
   */
  private static CircuitBreakerDecision permit(
      BackupObservation observed, CircuitBreaker breaker, CircuitBreakerConfig config) {
    BackupMetadata owner = observed.resource().metadata();
    String references =
        observed.resource() instanceof BackupResource.Schedule schedule
            ? RetentionPolicy.trigger(schedule, observed).orElse("")
            : "";
    return breaker.permit(
        ReconcileInputHash.of(owner.uid().text(), owner.generation(), references, ""),
        owner.retryTokens().stream().findFirst(),
        observed.now(),
        config);
  }

  /**
   * Returns whether the operator has given up on a restore whose status still shows a pending
   * retry.
   */
  static boolean stopsRetrying(BackupResource.Restore restore, BackupObservation observed) {
    return restore.isWaitingToRetry()
        && RetryLimits.reasonToStop(
                observed.of(restore),
                restore.attempts().breaker(),
                restore.status().clusterUid().isPresent())
            .isPresent();
  }

  /**
   * Returns why the operator stops retrying; empty if the retries continue, or if the breaker has
   * recorded no failure.
   */
  private Optional<String> reasonToStop(CircuitBreaker breaker) {
    if (breaker.isClean()) {
      return Optional.empty();
    }
    boolean mayHaveWritten =
        BackupPlanner.transferStatus(observed.resource())
                .flatMap(BackupStatus::clusterUid)
                .isPresent()
            && !isOnlyAttemptWithoutWrites();
    return RetryLimits.reasonToStop(observed, breaker, mayHaveWritten)
        .or(() -> Optional.of(RetryLimits.NO_RETRY).filter(_ -> hasFailed()));
  }

  /**
   * Returns whether the backup or restore has failed permanently. The phase {@code Failed} stays
   * until a spec change or a forced retry resets the breaker.
   */
  private boolean hasFailed() {
    return !permit.breaker().isClean()
        && BackupPlanner.transferStatus(observed.resource())
            .filter(status -> status.phase() == BackupPhase.FAILED)
            .isPresent();
  }

  /**
   * Checks the progress of the active Job. If there is no active Job and the breaker permits an
   * attempt, the caller decides what comes next.
   *
   * @param next is called when an attempt may start, which requires a valid spec and an existing
   *     cluster
   * @param ended is called with the result of the active Job
   * @param report is called in every other case
   */
  BackupPlan advance(
      Function<ObservedCluster, BackupPlan> next,
      Function<JobResult, BackupPlan> ended,
      Function<JobProgress, BackupPlan> report) {
    Optional<Failure> violation = ClusterBinding.violation(observed);
    if (violation.isPresent()) {
      return report.apply(failed(violation.get()));
    }
    if (stored.activeJob().isPresent()) {
      return follow(ended, report);
    }
    if (permit instanceof CircuitBreakerDecision.Deny
        || reasonToStop(permit.breaker()).isPresent()) {
      return report.apply(withoutAttempt());
    }
    String missing =
        "AerospikeCluster "
            + observed.resource().clusterName()
            + " does not exist in this namespace, or is being deleted";
    return BackupPlanner.validate(observed)
        .map(this::failed)
        .map(report)
        .or(() -> observed.cluster().filter(one -> !one.resource().deleting()).map(next))
        .orElseGet(() -> report.apply(waiting(BackupReason.CLUSTER_NOT_FOUND, missing)));
  }

  /**
   * Returns the progress when the breaker denies an attempt, or when the retries have stopped.
   *
   * <p>The breaker in {@code permit} may already be half-open, because a trial attempt is due. No
   * trial is made here, so this method uses the breaker from the stored status instead.
   */
  private JobProgress withoutAttempt() {
    JobProgress progress = backOff(stored.breaker());
    boolean failsNow =
        progress.state() == JobProgress.State.FAILED
            && !hasFailed()
            && BackupPlanner.transferStatus(observed.resource()).isPresent();
    return failsNow ? withWarning(progress) : progress;
  }

  private BackupPlan follow(
      Function<JobResult, BackupPlan> ended, Function<JobProgress, BackupPlan> report) {
    Optional<JsonObject> job = observed.job().job().filter(_ -> number() == stored.count());
    if (job.isEmpty()) {
      Failure lost =
          new Failure.Rejected(
              FailureReason.JOB_FAILED,
              "Job " + name + " was deleted, or the operator stopped before creating it");
      return report.apply(failed(observed.jobRejection().orElse(lost)));
    }
    if (!notes().text("generation").equals(Optional.of(String.valueOf(owner.generation())))) {
      return report.apply(
          waiting(BackupReason.WAITING_FOR_JOB, "Stopping the Job, because the spec has changed"));
    }
    List<JsonObject> pods = podsOf(job.get());
    return JobResults.of(job.get(), pods, observed.now())
        .map(ended)
        .orElseGet(() -> report.apply(activity(pods)));
  }

  /**
   * Appends the last failure to a message. An attempt that runs into a timeout lasts longer than
   * the pause between attempts, so the status would otherwise rarely show the cause.
   */
  private String withLastFailure(String message) {
    CircuitBreaker breaker = permit.breaker();
    return breaker.isClean()
        ? message
        : "%s. The last attempt failed: %s. %s"
            .formatted(message, breaker.message(), outlook(breaker));
  }

  /** Returns what to do about a failure that is being retried, and how long the retries go on. */
  private String outlook(CircuitBreaker breaker) {
    return RemediationHints.lastReason(breaker).map(one -> advice(one) + " ").orElse("")
        + RetryLimits.describe(observed, config);
  }

  private String advice(FailureReason reason) {
    return RemediationHints.forJob(
        reason,
        switch (observed.resource()) {
          case BackupResource.Backup backup -> backup.spec().destination();
          case BackupResource.Restore restore -> RestorePolicy.store(restore, observed);
          case BackupResource.Schedule schedule -> schedule.spec().backup().destination();
        });
  }

  /**
   * Describes what the active Job is doing. A Job that cannot start is shown as waiting instead of
   * running, so that other backups and restores do not wait for it.
   */
  private JobProgress activity(List<JsonObject> pods) {
    Optional<String> obstacle = JobResults.obstacle(observed.job());
    if (obstacle.isPresent()) {
      return running(
              BackupReason.JOB_CANNOT_START, "Job " + name + " cannot start: " + obstacle.get())
          .withState(JobProgress.State.WAITING);
    }
    String step =
        pods.stream()
            .findFirst()
            .flatMap(JobResults::step)
            .map(" is running step "::concat)
            .orElse(" is waiting for its next container to start");
    return running(BackupReason.JOB_RUNNING, withLastFailure("Job " + name + step));
  }

  /**
   * Returns whether a restore has an active attempt, and is known to have written no record in any
   * attempt.
   */
  boolean isOnlyAttemptWithoutWrites() {
    return stored.activeJob().isPresent() && hasNotStarted() && !notes().isTrue(REPEATED);
  }

  /**
   * Returns whether the active attempt is known to have restored no record: its Job was refused, a
   * container failed before the container that restores the records could run, or the pod cannot
   * start.
   */
  private boolean hasNotStarted() {
    Optional<Failure> rejection = observed.rejectionOf(BackupWrite.CreateJob.class);
    if (rejection.isPresent()) {
      return REFUSED.contains(rejection.get().reason());
    }
    Optional<JsonObject> job = observed.job().job().filter(_ -> number() == stored.count());
    if (job.isEmpty()) {
      return false;
    }
    List<JsonObject> pods = podsOf(job.get());
    if (!pods.isEmpty()) {
      return pods.stream().allMatch(JobResults::hasNotStarted);
    }
    // A FailedCreate event alone does not prove that no pod has run. The Job may have created a
    // pod later, which ran and was deleted. So the Job's status must also count no pod.
    return observed.job().warning().filter(one -> one.reason().equals("FailedCreate")).isPresent()
        && !JobResults.hasCountedPod(job.get());
  }

  private List<JsonObject> podsOf(JsonObject job) {
    return observed.job().pods().stream().filter(pod -> isOwnedBy(pod, job)).toList();
  }

  /**
   * Returns the values that {@link #start} has put into the Job's {@link #ATTEMPT} annotation. If
   * the creation of the Job has just failed, they are read from the manifest that was sent.
   */
  JsonObject notes() {
    return observed
        .job()
        .job()
        .or(
            () ->
                observed
                    .rejection()
                    .map(BackupObservation.Rejection::write)
                    .flatMap(
                        write ->
                            write instanceof BackupWrite.CreateJob(var job)
                                ? Optional.of(job)
                                : Optional.empty()))
        .flatMap(job -> job.text("metadata", "annotations", ATTEMPT))
        .flatMap(JsonParser::parse)
        .map(JsonValue::asMap)
        .orElse(JsonObject.EMPTY);
  }

  /** Starts a Job, or waits until the previous Job is gone. */
  JobProgress start(
      JobTask task, BackupDestination destination, BackupJobSettings settings, JsonObject notes) {
    Optional<String> invalid =
        task.namespaces().stream().filter(one -> !NamespaceName.isValid(one)).findFirst();
    if (invalid.isPresent()) {
      return failed(
          new Failure.Rejected(
              FailureReason.INVALID_NAME,
              "The name of namespace %s cannot be used in a backup or restore"
                  .formatted(BackupData.quoted(invalid.get()))));
    }
    Optional<String> remaining =
        Stream.concat(
                observed.job().pods().stream()
                    .filter(pod -> !hasEnded(pod))
                    .map(
                        pod ->
                            "Waiting until pod %s of the previous Job is deleted. If its Kubernetes node is shut down, delete the pod with --force"
                                .formatted(nameOf(pod))),
                observed
                    .job()
                    .job()
                    .map(_ -> "Waiting until the previous Job " + name + " is deleted")
                    .stream())
            .findFirst();
    if (remaining.isPresent()) {
      return waiting(BackupReason.WAITING_FOR_JOB, withLastFailure(remaining.get()));
    }
    int number = stored.count() + 1;
    JsonObject attempt =
        notes.overlaidBy(
            JsonObject.build().put("number", number).put("generation", owner.generation()).build());
    ObservedCluster cluster = observed.cluster().orElseThrow();
    JsonObject manifest =
        JobManifest.of(
                new BackupJob(
                    observed.resource().cluster(),
                    name,
                    new BackupJob.Owner(owner.key().kind().kind(), owner.name(), owner.uid()),
                    destination,
                    settings.beside(
                        cluster.spec(),
                        InheritedLabels.ofJob(cluster.spec(), cluster.unwatched(), settings)),
                    operatorImage,
                    cluster.kubernetes().openShift(),
                    task))
            .overlaidBy(
                JsonObject.of(
                    "metadata",
                    JsonObject.of(
                        "annotations", JsonObject.of(ATTEMPT, JsonPrinter.print(attempt)))));
    String message = "Started Job " + name + " to " + purpose(task, destination);
    return new JobProgress(
        JobProgress.State.RUNNING,
        BackupReason.JOB_RUNNING.text(),
        withLastFailure(message),
        attempts(number, Optional.of(name), permit.breaker()),
        List.of(
            new BackupWrite.CreateJob(manifest),
            event(ClusterEvent.Severity.NORMAL, "JobStarted", message, number)),
        Requeue.at(observed.now().plus(MIN_POLL)));
  }

  private String purpose(JobTask task, BackupDestination destination) {
    return switch (task) {
      case JobTask.Backup _ ->
          "back up " + observed.resource().clusterName() + " to " + destination.url();
      case JobTask.Find _ -> "look for the backup in " + destination.url();
      case JobTask.Restore restore -> "restore " + destination.url(restore.backup());
      case JobTask.ListBackups _, JobTask.Describe _ -> "list the backups in " + destination.url();
      case JobTask.Delete delete -> "delete " + delete.backups() + " from " + destination.url();
    };
  }

  /** Keeps the active Job. */
  JobProgress running(BackupReason reason, String message) {
    return new JobProgress(
        JobProgress.State.RUNNING,
        reason.text(),
        message,
        attempts(stored.count(), stored.activeJob(), permit.breaker()),
        List.of(),
        poll());
  }

  /** Waits without a Job. A wait is not a failure. */
  JobProgress waiting(BackupReason reason, String message) {
    return new JobProgress(
        JobProgress.State.WAITING,
        reason.text(),
        message,
        idle(permit.breaker()),
        delete(),
        poll());
  }

  JobProgress waitingForCluster(String why) {
    return waiting(
        BackupReason.WAITING_FOR_CLUSTER,
        "Waiting for AerospikeCluster " + observed.resource().clusterName() + ": " + why);
  }

  /** Waits if another backup of the cluster is running. */
  Optional<JobProgress> waitingForRunningBackup() {
    return observed
        .othersOfCluster(BackupResource.Backup.class)
        .filter(other -> other.status().phase() == BackupPhase.RUNNING)
        .map(
            other ->
                waiting(
                    BackupReason.WAITING_FOR_BACKUP,
                    "Waiting for AerospikeBackup " + other.metadata().name() + " to end"))
        .findFirst();
  }

  /** Records the success of the active Job, and deletes the Job. */
  JobProgress succeeded(BackupReason plain, String result, List<String> warnings) {
    BackupReason reason = warnings.isEmpty() ? plain : BackupReason.COMPLETED_WITH_WARNINGS;
    ClusterEvent.Severity severity =
        warnings.isEmpty() ? ClusterEvent.Severity.NORMAL : ClusterEvent.Severity.WARNING;
    String message = warnings.stream().reduce(result, (text, warning) -> text + ". " + warning);
    List<BackupWrite> writes = new ArrayList<>();
    writes.add(event(severity, reason.text(), message, stored.count()));
    writes.addAll(delete());
    return new JobProgress(
        JobProgress.State.SUCCEEDED,
        reason.text(),
        message,
        idle(permit.breaker().succeeded().next()),
        writes,
        Requeue.at(observed.now()));
  }

  /** Does nothing, except to delete a Job that is left. */
  JobProgress done() {
    return new JobProgress(
        JobProgress.State.SUCCEEDED, "", "", idle(permit.breaker()), delete(), Requeue.ON_CHANGE);
  }

  /**
   * Counts a failure. A Job that has ended is kept until the next attempt, so that the user can
   * read its log.
   */
  JobProgress failed(Failure failure) {
    CircuitBreaker breaker = permit.breaker();
    CircuitBreakerTransition transition =
        breaker.failed(breaker.input(), failure, observed.now(), config);
    JobProgress progress = backOff(transition.next());
    boolean failsNow = progress.state() == JobProgress.State.FAILED && !hasFailed();
    return failsNow || !transition.events().isEmpty() ? withWarning(progress) : progress;
  }

  private JobProgress withWarning(JobProgress progress) {
    String reason =
        progress.state() == JobProgress.State.FAILED ? progress.reason() : ATTEMPT_FAILED;
    List<BackupWrite> writes = new ArrayList<>();
    writes.add(event(ClusterEvent.Severity.WARNING, reason, progress.message(), stored.count()));
    writes.addAll(progress.writes());
    return new JobProgress(
        progress.state(),
        progress.reason(),
        progress.message(),
        progress.attempts(),
        writes,
        progress.requeue());
  }

  /** Counts a failure for a Job that has failed or has reported an unexpected result. */
  JobProgress failed(JobResult result) {
    return failed(
        result instanceof JobResult.Failed(Failure failure)
            ? failure
            : new Failure.Unexpected("Job " + name + " has reported " + result));
  }

  private JobProgress backOff(CircuitBreaker breaker) {
    return reasonToStop(breaker)
        .map(why -> stopped(breaker, why))
        .orElseGet(() -> retryPending(breaker));
  }

  private JobProgress retryPending(CircuitBreaker breaker) {
    Instant next =
        switch (breaker.state()) {
          case BreakerClosedState closed -> closed.nextAttempt().orElse(observed.now());
          case BreakerOpenState open -> open.nextTrial();
          case BreakerHalfOpenState(var open) -> open.nextTrial();
        };
    Optional<FailureReason> reason = RemediationHints.lastReason(breaker);
    String message =
        "%s. Failure %d%s; the next attempt is at %s. %s"
            .formatted(
                breaker.message(),
                breaker.state().failures(),
                reason.map(one -> " (" + one.text() + ")").orElse(""),
                next.truncatedTo(ChronoUnit.SECONDS),
                outlook(breaker));
    return new JobProgress(
        JobProgress.State.WAITING,
        BackupReason.RETRY_PENDING.text(),
        message,
        idle(breaker),
        cleanUp(),
        Requeue.at(next));
  }

  private JobProgress stopped(CircuitBreaker breaker, String why) {
    Optional<FailureReason> reason = RemediationHints.lastReason(breaker);
    return new JobProgress(
        JobProgress.State.FAILED,
        reason.map(FailureReason::text).orElse(ATTEMPT_FAILED),
        breaker.message() + ". " + remedy(reason, why),
        idle(breaker),
        cleanUp(),
        Requeue.ON_CHANGE);
  }

  private String remedy(Optional<FailureReason> reason, String whyStopped) {
    String kind = owner.key().kind().kind();
    // A forced retry cannot cure a validation error, and the location of a backup is immutable.
    if (BackupPlanner.validate(observed).isPresent()) {
      return "Correct the spec, or create a new " + kind + " if the field cannot be changed";
    }
    if (reason.equals(Optional.of(FailureReason.ALREADY_ACCEPTED))) {
      return advice(FailureReason.ALREADY_ACCEPTED);
    }
    return "%s%s. To retry, run: kubectl annotate %s %s -n %s %s=true"
        .formatted(
            reason.map(one -> advice(one) + " ").orElse(""),
            whyStopped,
            kind.toLowerCase(Locale.ROOT),
            owner.name(),
            owner.key().namespace(),
            ForceRetryAnnotation.ANNOTATION);
  }

  /**
   * Deletes the Job of a failed attempt, because the Job could still read or write. The exception
   * is a Job whose pods exist and have all ended. That Job is kept, so that the user can read its
   * log.
   */
  private List<BackupWrite> cleanUp() {
    List<JsonObject> pods = observed.job().pods();
    return !pods.isEmpty() && pods.stream().allMatch(JobAttemptPolicy::hasEnded)
        ? List.of()
        : delete();
  }

  private List<BackupWrite> delete() {
    return observed
        .job()
        .job()
        .filter(job -> job.text("metadata", "deletionTimestamp").isEmpty())
        .stream()
        .<BackupWrite>map(job -> new BackupWrite.DeleteJob(name, ObservedObject.uidOf(job)))
        .toList();
  }

  /**
   * Returns the attempts for a status that has no active Job.
   *
   * <p>An existing Job can have a higher attempt number than the status. The operator has then read
   * a stale status, or the status was lost. The result takes the Job's number, so the status
   * changes and must be written before the Job is deleted. If the status was stale, that write
   * fails, and the Job is not deleted by mistake.
   */
  private JobAttempts idle(CircuitBreaker breaker) {
    return attempts(Math.max(stored.count(), number()), Optional.empty(), breaker);
  }

  private static JobAttempts attempts(int count, Optional<String> job, CircuitBreaker breaker) {
    return new JobAttempts(count, job, breaker.isClean() ? breaker.succeeded().next() : breaker);
  }

  /** Returns the attempt number in the Job's annotation; 0 if there is none. */
  private int number() {
    return notes().integer("number").orElse(0);
  }

  private Requeue poll() {
    Instant since =
        observed
            .job()
            .job()
            .flatMap(job -> job.text("metadata", "creationTimestamp"))
            .map(Instant::parse)
            .orElse(owner.created());
    long millis = Duration.between(since, observed.now()).toMillis() / POLLS_PER_AGE;
    return Requeue.at(
        observed.now().plusMillis(Math.clamp(millis, MIN_POLL.toMillis(), MAX_POLL.toMillis())));
  }

  private BackupWrite event(
      ClusterEvent.Severity severity, String reason, String message, int number) {
    String dedupKey = reason + "/" + owner.generation() + "/" + number;
    return new BackupWrite.RecordEvent(new ClusterEvent(severity, reason, message, dedupKey));
  }

  private static boolean hasEnded(JsonObject pod) {
    return pod.text("status", "phase").filter(Set.of("Succeeded", "Failed")::contains).isPresent();
  }

  private static boolean isOwnedBy(JsonObject pod, JsonObject job) {
    return pod.map("metadata").list("ownerReferences").maps().stream()
        .anyMatch(owner -> owner.text("uid").equals(Optional.of(ObservedObject.uidOf(job).text())));
  }

  private static String nameOf(JsonObject object) {
    return object.text("metadata", "name").orElse("");
  }
}
