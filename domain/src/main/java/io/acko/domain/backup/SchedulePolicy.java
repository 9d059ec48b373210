package io.acko.domain.backup;

import io.acko.domain.backup.job.JobResult;
import io.acko.domain.backup.job.JobTask;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.BackupResource;
import io.acko.domain.plan.Requeue;
import io.acko.domain.reconcile.report.RemediationHints;
import io.acko.domain.reconcile.report.ScheduleCommands;
import io.acko.domain.spec.BackupId;
import io.acko.domain.spec.BackupKey;
import io.acko.domain.spec.BackupKind;
import io.acko.domain.spec.BackupScheduleSpec;
import io.acko.domain.spec.BackupSpec;
import io.acko.domain.spec.ShellWord;
import io.acko.domain.status.BackupPhase;
import io.acko.domain.status.BackupScheduleStatus;
import io.acko.domain.status.BackupState;
import io.acko.domain.status.UnconfirmedBackup;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reconciles an AerospikeBackupSchedule. It creates backups when they are due, and deletes old ones
 * (the retention). The circuit breaker covers only the retention, so a failure to delete never
 * stops new backups.
 */
final class SchedulePolicy {
  /** The number of failed AerospikeBackups that are kept for diagnosis. */
  private static final int FAILED_KEPT = 3;

  /**
   * The key under which a listing Job's annotation stores the {@link RetentionPolicy#trigger} for
   * which the Job was started.
   */
  private static final String TRIGGER = "trigger";

  private static final DateTimeFormatter SUFFIX =
      DateTimeFormatter.ofPattern("uuuuMMddHHmm", Locale.ROOT).withZone(ZoneOffset.UTC);

  private final BackupResource.Schedule schedule;
  private final BackupObservation observed;
  private final JobAttemptPolicy job;

  SchedulePolicy(
      BackupResource.Schedule schedule, BackupObservation observed, JobAttemptPolicy job) {
    this.schedule = schedule;
    this.observed = observed;
    this.job = job;
  }

  /** Returns the AerospikeBackups of a schedule, oldest first. */
  static Stream<BackupResource.Backup> backups(
      BackupResource.Schedule schedule, BackupObservation observed) {
    return observed
        .othersOfCluster(BackupResource.Backup.class)
        .filter(backup -> !backup.metadata().deleting())
        .filter(backup -> backup.scheduleName().equals(Optional.of(schedule.metadata().name())));
  }

  BackupPlan plan() {
    return job.advance(_ -> retain(), this::ended, this::report);
  }

  /**
   * Starts the next Job of the retention, if one is needed. A first Job lists the backups in the
   * store, and the operator selects the expired ones. A second Job deletes them. The store is
   * listed again when {@link RetentionPolicy#trigger} changes, for example after a new backup.
   */
  private BackupPlan retain() {
    if (schedule.spec().suspend() || observed.rejection().isPresent()) {
      return report(job.done());
    }
    String name = schedule.metadata().name();
    Optional<String> applied = schedule.status().retentionAppliedFor();
    List<BackupId> pending = RetentionPolicy.withoutRestored(pending(), observed);
    if (!pending.isEmpty()) {
      return report(start(new JobTask.Delete(name, pending), JsonObject.EMPTY), applied, pending);
    }
    JobProgress progress =
        RetentionPolicy.trigger(schedule, observed)
            .filter(trigger -> !applied.equals(Optional.of(trigger)))
            .map(
                trigger ->
                    start(
                        new JobTask.ListBackups(name, RetentionPolicy.confirmed(schedule)),
                        JsonObject.of(TRIGGER, trigger)))
            .orElseGet(job::done);
    return report(progress, applied, pending);
  }

  private JobProgress start(JobTask task, JsonObject notes) {
    BackupSpec backup = schedule.spec().backup();
    return job.waitingForRunningBackup()
        .orElseGet(() -> job.start(task, backup.destination().orElseThrow(), backup.job(), notes));
  }

  private BackupPlan ended(JobResult result) {
    return switch (result) {
      case JobResult.Listed listed -> listed(listed);
      case JobResult.Deleted(List<BackupId> skipped) ->
          report(
              job.succeeded(
                  BackupReason.RETENTION_APPLIED,
                  "Deleted " + pending().stream().filter(id -> !skipped.contains(id)).toList(),
                  skipped.isEmpty()
                      ? List.of()
                      : List.of(
                          skipped + " could not be deleted safely, because the store has changed")),
              schedule.status().retentionAppliedFor(),
              List.of());
      case JobResult.Failed _,
          JobResult.BackedUp _,
          JobResult.BinsMissing _,
          JobResult.Found _,
          JobResult.NoBackup _,
          JobResult.Described _,
          JobResult.Restored _ ->
          report(job.failed(result));
    };
  }

  private BackupPlan listed(JobResult.Listed listed) {
    List<BackupId> selected =
        RetentionPolicy.withoutRestored(
            RetentionPolicy.select(schedule.spec().retention(), listed, observed.now()), observed);
    // The Job's result may have had no room for all backups, so more of them may have expired. In
    // that case the trigger is not stored, which causes another listing after the deletion.
    boolean listAgain = !selected.isEmpty() && listed.complete().size() < listed.completeCount();
    return report(
        job.succeeded(
            BackupReason.RETENTION_APPLIED,
            "Good backups in the store: %d; to delete: %d"
                .formatted(listed.completeCount(), selected.size()),
            listed.unconfirmed().map(this::howToConfirm).stream().toList()),
        job.notes().text(TRIGGER).filter(_ -> !listAgain),
        selected,
        listed.unconfirmed(),
        listed.kept());
  }

  /**
   * Returns the backups that were selected for deletion. A spec change discards the selection,
   * because the user may now want to keep backups for longer.
   */
  private List<BackupId> pending() {
    return schedule.status().observedGeneration() == schedule.metadata().generation()
        ? schedule.status().pendingDeletions()
        : List.of();
  }

  private BackupPlan report(JobProgress retention) {
    return report(retention, schedule.status().retentionAppliedFor(), pending());
  }

  private BackupPlan report(
      JobProgress retention, Optional<String> applied, List<BackupId> pending) {
    return report(
        retention, applied, pending, schedule.status().unconfirmed(), schedule.status().kept());
  }

  /**
   * Builds the plan from the progress of the retention. It adds the writes that create and delete
   * AerospikeBackups.
   *
   * @param applied the {@link RetentionPolicy#trigger} for which the store has already been listed
   * @param pending the backups that are selected for deletion
   * @param unconfirmed the cluster's newest backup, if its data cannot be trusted
   * @param kept the backups that must stay until the user confirms a later backup
   */
  private BackupPlan report(
      JobProgress retention,
      Optional<String> applied,
      List<BackupId> pending,
      Optional<UnconfirmedBackup> unconfirmed,
      List<BackupId> kept) {
    boolean valid = BackupPlanner.validate(observed).isEmpty();
    boolean active = valid && !schedule.spec().suspend();
    Optional<Instant> due = active ? due() : Optional.empty();
    Optional<Instant> next = observed.cron().apply(observed.now()).known().filter(_ -> active);
    boolean exists = due.flatMap(time -> observed.backupNamed(backupName(time))).isPresent();
    Optional<Instant> created =
        due.filter(
            _ ->
                !exists
                    && unfinished().isEmpty()
                    && observed.cluster().isPresent()
                    && observed.rejection().isEmpty());
    boolean served = exists || created.isPresent();

    JobProgress shown = valid ? health(retention, due.isPresent() && !served, next) : retention;
    if (unconfirmed.isPresent()) {
      shown =
          shown.shownAs(
              JobProgress.State.FAILED,
              BackupReason.BACKUP_UNCONFIRMED.text(),
              shown.message() + ". " + howToConfirm(unconfirmed.get()));
    } else if (!kept.isEmpty()) {
      shown =
          shown.shownAs(shown.state(), shown.reason(), shown.message() + ". " + howToRelease(kept));
    }
    BackupScheduleStatus before = schedule.status();
    BackupScheduleStatus status =
        new BackupScheduleStatus(
            schedule.metadata().generation(),
            shown.conditions(before.conditions(), observed),
            retention.attempts(),
            served ? due : lastScheduleTime(),
            next,
            Stream.concat(
                    before.lastSuccessfulTime().stream(),
                    inPhase(BackupPhase.COMPLETED)
                        .flatMap(backup -> backup.status().startTime().stream()))
                .max(Comparator.naturalOrder()),
            applied,
            pending,
            unconfirmed,
            kept);
    List<BackupWrite> writes = new ArrayList<>();
    created.map(this::creation).ifPresent(writes::add);
    if (observed.rejection().isEmpty()) {
      obsolete(retention.createsJob() ? pending : List.of())
          .forEach(backup -> writes.add(new BackupWrite.DeleteBackup(backup.metadata())));
    }
    writes.addAll(
        shown
            .plan(
                new BackupResource.Schedule(schedule.metadata(), schedule.spec(), status), observed)
            .writes());
    Requeue recheck =
        newestUnfinished().map(UnfinishedBackup::requeue).reduce(Requeue.ON_CHANGE, Requeue::or);
    return new BackupPlan(writes, retention.requeue().or(new Requeue(next)).or(recheck));
  }

  /** Returns the latest scheduled time that has no backup yet. Earlier missed times are skipped. */
  private Optional<Instant> due() {
    Instant last = lastScheduleTime().orElse(schedule.metadata().created());
    // A growing window keeps the search short after a long suspension.
    for (Duration window = Duration.ofMinutes(1); ; window = window.multipliedBy(2)) {
      Instant from = Collections.max(List.of(last, observed.now().minus(window)));
      Optional<Instant> latest =
          Stream.iterate(
                  pastTimeAfter(from),
                  Optional::isPresent,
                  time -> time.flatMap(this::pastTimeAfter))
              .flatMap(Optional::stream)
              .max(Comparator.naturalOrder());
      if (latest.isPresent() || from.equals(last)) {
        return latest;
      }
    }
  }

  private Optional<Instant> pastTimeAfter(Instant time) {
    return observed.cron().apply(time).known().filter(next -> !next.isAfter(observed.now()));
  }

  /**
   * Returns the last scheduled time, but no later than now. A time in the future comes from a wrong
   * clock, and would stop the backups until then.
   */
  private Optional<Instant> lastScheduleTime() {
    return schedule
        .status()
        .lastScheduleTime()
        .map(time -> time.isAfter(observed.now()) ? observed.statusTime() : time);
  }

  /**
   * Returns the name of the backup for a scheduled time. The name depends only on the schedule and
   * that time, so the API server rejects a duplicate.
   */
  private String backupName(Instant scheduled) {
    return schedule.metadata().name() + "-" + SUFFIX.format(scheduled);
  }

  private BackupWrite creation(Instant scheduled) {
    return new BackupWrite.CreateBackup(
        new BackupKey(
            BackupKind.BACKUP, schedule.metadata().key().namespace(), backupName(scheduled)),
        Map.of(BackupScheduleSpec.LABEL, schedule.metadata().name()),
        schedule.spec().backup());
  }

  /**
   * Returns the AerospikeBackups to delete: the expired ones and the older failed ones. The
   * resource is deleted before its files, so that a completed AerospikeBackup always has its files.
   */
  private Stream<BackupResource.Backup> obsolete(List<BackupId> deleted) {
    return Stream.concat(
            inPhase(BackupPhase.COMPLETED, BackupPhase.FAILED)
                .filter(
                    backup ->
                        backup
                            .status()
                            .backup()
                            .filter(one -> deleted.contains(one.id()))
                            .isPresent()),
            inPhase(BackupPhase.FAILED).toList().reversed().stream().skip(FAILED_KEPT))
        .distinct();
  }

  /** Returns the most serious problem of the schedule, which its conditions then show. */
  private JobProgress health(JobProgress retention, boolean overdue, Optional<Instant> next) {
    if (retention.reason().equals(BackupReason.CLUSTER_NOT_FOUND.text())) {
      return retention;
    }
    Optional<Failure> rejected =
        observed
            .rejectionOf(BackupWrite.CreateBackup.class)
            .or(() -> observed.rejectionOf(BackupWrite.DeleteBackup.class));
    if (rejected.isPresent()) {
      return retention.shownAs(
          JobProgress.State.WAITING, rejected.get().reason().text(), rejected.get().message());
    }
    Optional<BackupResource.Backup> late = unfinished().filter(_ -> overdue);
    if (late.isPresent()) {
      return retention.shownAs(
          JobProgress.State.WAITING,
          BackupReason.BACKUP_OVERDUE.text(),
          "The next backup is due, but " + describe(late.get()));
    }
    Optional<UnfinishedBackup.Obstacle> obstacle =
        newestUnfinished().flatMap(one -> one.obstacle().stream()).findFirst();
    if (obstacle.isPresent()) {
      return retention.shownAs(
          JobProgress.State.WAITING, obstacle.get().reason().text(), obstacle.get().message());
    }
    Optional<BackupResource.Backup> failed =
        histories().flatMap(history -> lastFailed(history).stream()).findFirst();
    if (failed.isPresent()) {
      return retention.shownAs(
          JobProgress.State.FAILED, BackupReason.BACKUP_FAILED.text(), describe(failed.get()));
    }
    if (retention.state() == JobProgress.State.FAILED) {
      return retention.shownAs(
          JobProgress.State.FAILED,
          BackupReason.RETENTION_FAILED.text(),
          "Backups continue, but old backups are not deleted: " + retention.message());
    }
    String message =
        next.map(time -> "The next backup is at " + time)
            .orElse("spec.suspend is true, so no backup is created or deleted");
    return retention.shownAs(
        JobProgress.State.SUCCEEDED,
        (next.isPresent() ? BackupReason.SCHEDULED : BackupReason.SUSPENDED).text(),
        retention.state() == JobProgress.State.SUCCEEDED
            ? message
            : message + ". Retention: " + retention.message());
  }

  /**
   * Returns the two lists of backups whose newest backup shows whether the schedule works, each
   * oldest first. The first list has the schedule's own backups. The second has all backups with
   * the same destination and Job settings, such as those of {@code acko backup}.
   *
   * <p>If such a manual backup fails, the schedule's next backup would fail too. But a successful
   * manual backup does not hide a failure of the schedule's own backup.
   */
  private Stream<List<BackupResource.Backup>> histories() {
    BackupSpec own = schedule.spec().backup();
    Stream<BackupResource.Backup> withSameSettings =
        observed
            .othersOfCluster(BackupResource.Backup.class)
            .filter(backup -> !backup.metadata().deleting())
            .filter(backup -> backup.spec().destination().equals(own.destination()))
            .filter(backup -> backup.spec().job().equals(own.job()));
    return Stream.of(backups(schedule, observed), withSameSettings)
        .map(history -> history.filter(backup -> !backup.isCopy()).toList());
  }

  private Stream<UnfinishedBackup> newestUnfinished() {
    return histories().flatMap(history -> UnfinishedBackup.of(history, observed.now()).stream());
  }

  /** Returns the newest backup that has ended, if it has failed. */
  private static Optional<BackupResource.Backup> lastFailed(List<BackupResource.Backup> history) {
    List<BackupPhase> ended = List.of(BackupPhase.COMPLETED, BackupPhase.FAILED);
    return history.reversed().stream()
        .filter(backup -> ended.contains(backup.status().phase()))
        .findFirst()
        .filter(backup -> backup.status().phase() == BackupPhase.FAILED);
  }

  private String howToConfirm(UnconfirmedBackup backup) {
    if (backup.state().isUnreadable()) {
      return backup.describe() + ". No backup is deleted until you confirm a later one";
    }
    if (backup.state() == BackupState.BINS_MISSING) {
      return backup.describe()
          + ". No backup is deleted until a later one is good. "
          + RemediationHints.forJob(
              FailureReason.BINS_MISSING, schedule.spec().backup().destination());
    }
    return "%s. No backup is deleted. To get missing records back, although deleted records can return, run: %s, then take a new backup and read this status again. Only if %s has the right data, confirm that backup. To do so, run: %s"
        .formatted(
            backup.describe(),
            ScheduleCommands.restore(schedule, backup.namespaces()),
            ShellWord.of(backup.id().text()),
            ScheduleCommands.confirm(schedule, backup.id().text()));
  }

  private String howToRelease(List<BackupId> kept) {
    return "The number of records dropped after %s and has recovered. Retention keeps that backup until you confirm a later one: %s"
        .formatted(kept.getLast(), ScheduleCommands.confirm(schedule, "ID"));
  }

  private static String describe(BackupResource.Backup backup) {
    return "AerospikeBackup %s is %s%s"
        .formatted(
            backup.metadata().name(), backup.status().phase().text(), backup.status().detail());
  }

  /**
   * Returns the unfinished backup that the next backup has to wait for. Two kinds do not count. A
   * backup that waits for a retry is replaced by the next one. A backup that waits for the pod of
   * its previous Job could wait forever, if that pod's Kubernetes node is lost.
   */
  private Optional<BackupResource.Backup> unfinished() {
    return inPhase(BackupPhase.PENDING, BackupPhase.RUNNING)
        .filter(backup -> !backup.status().awaitsFormerJob() && !backup.isWaitingToRetry())
        .findFirst();
  }

  private Stream<BackupResource.Backup> inPhase(BackupPhase... phases) {
    return backups(schedule, observed)
        .filter(backup -> List.of(phases).contains(backup.status().phase()));
  }
}
