package io.acko.domain.backup;

import io.acko.domain.breaker.BreakerOpenCause;
import io.acko.domain.breaker.BreakerOpenState;
import io.acko.domain.breaker.CircuitBreaker;
import io.acko.domain.breaker.CircuitBreakerConfig;
import io.acko.domain.observation.BackupResource;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.RestoreSpec;
import io.acko.domain.status.ChangeProgress;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Decides when the operator stops retrying a backup, restore or retention. The circuit breaker
 * decides when each retry runs. A backup or restore is {@code Failed} only after the retries have
 * stopped (ADR 0083).
 */
final class RetryLimits {

  /**
   * How long a restore that has written nothing is still retried after its circuit breaker has
   * opened. Later, the user may have forgotten the restore, and would not expect it to write
   * records.
   */
  private static final Duration RESTORE_TRIALS = Duration.ofHours(1);

  /**
   * The message that the retries have stopped. It is used alone if the failure itself explains why.
   */
  static final String NO_RETRY = "The operator does not try again";

  private RetryLimits() {}

  /**
   * Returns a sentence that says why no further attempt is made; empty if the retries continue.
   *
   * @param breaker a breaker that has recorded at least one failure
   * @param mayHaveWritten false only if a restore is known to have written no record
   */
  static Optional<String> reasonToStop(
      BackupObservation observed, CircuitBreaker breaker, boolean mayHaveWritten) {
    Optional<BreakerOpenState> opening = breaker.opening();
    if (opening.filter(open -> open.cause() == BreakerOpenCause.PERMANENT_ERROR).isPresent()) {
      return Optional.of(NO_RETRY);
    }
    return switch (observed.resource()) {
      case BackupResource.Backup backup ->
          successor(backup, observed)
              .map(name -> NO_RETRY + ", because the schedule has created its next backup, " + name)
              .or(
                  () ->
                      opening.filter(_ -> !hasActiveSchedule(backup, observed)).map(_ -> NO_RETRY));
      case BackupResource.Restore restore when mayHaveWritten ->
          opening.map(_ -> NO_RETRY + ", because an attempt may have written records");
      case BackupResource.Restore restore ->
          successor(restore, breaker, observed)
              .map(name -> NO_RETRY + ", because AerospikeRestore " + name + " was created later")
              .or(
                  () ->
                      opening
                          .filter(open -> isTooLate(restore, open, observed.now()))
                          .map(_ -> NO_RETRY + ", because it has tried for an hour"));
      // The next backup changes the breaker's input, which gives the retention another try.
      case BackupResource.Schedule _ ->
          opening.map(_ -> "The operator tries again after the next backup");
    };
  }

  /** Returns a sentence that announces the limits of {@link #reasonToStop}. */
  static String describe(BackupObservation observed, CircuitBreakerConfig config) {
    String untilOpen =
        "The operator retries until %d attempts in a row have failed, which takes about %s"
            .formatted(config.threshold(), ChangeProgress.text(timeUntilOpen(config)));
    return switch (observed.resource()) {
      case BackupResource.Backup backup when hasActiveSchedule(backup, observed) ->
          "The operator retries until the schedule creates its next backup";
      case BackupResource.Restore restore ->
          untilOpen
              + ". If no record was written, the retries then continue "
              + (hasNoTimeLimit(restore) ? "until the restore succeeds" : "for an hour");
      case BackupResource.Backup _, BackupResource.Schedule _ -> untilOpen;
    };
  }

  /** Returns the sum of the delays until the breaker opens, rounded up to minutes. */
  private static Duration timeUntilOpen(CircuitBreakerConfig config) {
    int delays = config.threshold() - 1;
    // The threshold can be very large, but the delays stop growing at the cap.
    int growing = Math.min(delays, Long.SIZE);
    Duration sum =
        IntStream.rangeClosed(1, growing)
            .mapToObj(config.backoff()::nominal)
            .reduce(config.backoff().cap().multipliedBy(delays - growing), Duration::plus);
    return Duration.ofMinutes(sum.toMinutes() + 1);
  }

  private static Optional<String> successor(
      BackupResource.Backup backup, BackupObservation observed) {
    return later(backup, observed.othersOfCluster(BackupResource.Backup.class))
        .filter(
            other ->
                other.scheduleName().isPresent()
                    && other.scheduleName().equals(backup.scheduleName()))
        .map(other -> other.metadata().name())
        .findFirst();
  }

  /**
   * Returns the name of a newer restore that replaces this one.
   *
   * <p>A user who sees a restore fail often creates a corrected restore. The first restore must
   * then neither delay the second nor write after it. A restore of other namespaces or sets is not
   * such a correction. It replaces the first restore only if the circuit breaker of the first
   * restore is open.
   */
  private static Optional<String> successor(
      BackupResource.Restore restore, CircuitBreaker breaker, BackupObservation observed) {
    RestoreSpec spec = restore.spec();
    return later(restore, observed.othersOfCluster(BackupResource.Restore.class))
        .filter(
            other ->
                breaker.opening().isPresent()
                    || (other.spec().namespaces().equals(spec.namespaces())
                        && other.spec().sets().equals(spec.sets())))
        .map(other -> other.metadata().name())
        .findFirst();
  }

  private static <T extends BackupResource> Stream<T> later(T resource, Stream<T> others) {
    return others.filter(
        other -> !other.isCopy() && BackupResource.OLDEST_FIRST.compare(other, resource) > 0);
  }

  private static boolean hasActiveSchedule(
      BackupResource.Backup backup, BackupObservation observed) {
    return observed
        .othersOfCluster(BackupResource.Schedule.class)
        .filter(schedule -> !schedule.spec().suspend())
        .anyMatch(
            schedule -> backup.scheduleName().equals(Optional.of(schedule.metadata().name())));
  }

  /**
   * Returns whether the time for retries has run out. The limit prevents a restore that the user
   * has forgotten from writing records much later. The restore of {@code spec.bootstrap} cannot be
   * forgotten, because the cluster is not Ready without it. That restore therefore has no time
   * limit, provided that it requires empty namespaces.
   */
  private static boolean isTooLate(
      BackupResource.Restore restore, BreakerOpenState open, Instant now) {
    if (hasNoTimeLimit(restore)) {
      return false;
    }
    Instant end = open.since().plus(RESTORE_TRIALS);
    return now.isAfter(end) || open.nextTrial().isAfter(end);
  }

  private static boolean hasNoTimeLimit(BackupResource.Restore restore) {
    return restore.metadata().labels().containsKey(ObjectNames.CLUSTER_UID_LABEL)
        && restore.spec().existingRecords() == RestoreSpec.ExistingRecords.FAIL;
  }
}
