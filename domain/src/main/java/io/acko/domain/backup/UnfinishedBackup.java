package io.acko.domain.backup;

import io.acko.domain.breaker.CircuitBreaker;
import io.acko.domain.observation.BackupResource;
import io.acko.domain.plan.Requeue;
import io.acko.domain.status.BackupPhase;
import io.acko.domain.status.Condition;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The newest backup of a schedule, while it is pending or running. Its retries can last for hours
 * before its phase is {@code Failed}, so the schedule reports earlier that it cannot run.
 */
record UnfinishedBackup(
    BackupResource.Schedule schedule, BackupResource.Backup backup, Instant now) {

  /** Leaves time for an autoscaler to add a Kubernetes node, or for a volume to be attached. */
  private static final Duration START_GRACE = Duration.ofMinutes(5);

  private static final Set<String> REASONS =
      Set.of(BackupReason.JOB_CANNOT_START.text(), BackupReason.BACKUP_FAILED.text());

  /** Why a backup cannot run. */
  record Obstacle(BackupReason reason, String message) {}

  /** Returns empty if the schedule has no backup, or its newest one has ended. */
  static Optional<UnfinishedBackup> of(
      BackupResource.Schedule schedule, BackupObservation observed) {
    List<BackupPhase> unfinished = List.of(BackupPhase.PENDING, BackupPhase.RUNNING);
    return SchedulePolicy.backups(schedule, observed)
        .filter(backup -> !backup.isCopy())
        .max(BackupResource.OLDEST_FIRST)
        .filter(backup -> unfinished.contains(backup.status().phase()))
        .map(backup -> new UnfinishedBackup(schedule, backup, observed.now()));
  }

  /** Returns empty during a routine wait, and after a single failure. */
  Optional<Obstacle> obstacle() {
    String subject = "AerospikeBackup " + backup.metadata().name();
    CircuitBreaker breaker = backup.attempts().breaker();
    // Once reported, it stays reported between the attempts, so that Ready does not flap.
    boolean failing = backup.keepsFailing() || (!breaker.isClean() && isReported());
    if (cannotStart() && (failing || !now.isBefore(endOfGrace()))) {
      return Optional.of(
          new Obstacle(BackupReason.JOB_CANNOT_START, subject + backup.status().detail()));
    }
    if (failing) {
      return Optional.of(
          new Obstacle(
              BackupReason.BACKUP_FAILED,
              subject + " has failed and is being retried: " + breaker.message()));
    }
    return Optional.empty();
  }

  /** The status of a backup does not change while its Job cannot start, so no event arrives. */
  Requeue requeue() {
    return cannotStart() && now.isBefore(endOfGrace())
        ? Requeue.at(endOfGrace())
        : Requeue.ON_CHANGE;
  }

  private boolean cannotStart() {
    Optional<String> reason = backup.status().ready().map(Condition::reason);
    return reason.equals(Optional.of(BackupReason.JOB_CANNOT_START.text()));
  }

  private Instant endOfGrace() {
    return backup.status().startTime().orElse(backup.metadata().created()).plus(START_GRACE);
  }

  private boolean isReported() {
    return schedule.status().conditions().stream()
        .map(Condition::reason)
        .anyMatch(REASONS::contains);
  }
}
