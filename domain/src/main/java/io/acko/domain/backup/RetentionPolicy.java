package io.acko.domain.backup;

import io.acko.domain.backup.job.JobResult;
import io.acko.domain.observation.BackupResource;
import io.acko.domain.spec.BackupDestination;
import io.acko.domain.spec.BackupId;
import io.acko.domain.spec.BackupScheduleSpec;
import io.acko.domain.status.BackupPhase;
import io.acko.domain.status.BackupSummary;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Selects the old backups of a schedule that are deleted according to {@code spec.retention}.
 *
 * <p>The selection is based on the files in the backup store, and not on the AerospikeBackup
 * resources, because those resources are gone after a disaster.
 */
final class RetentionPolicy {

  private RetentionPolicy() {}

  /**
   * Returns a value that changes whenever the store has to be listed again. That is so after a new
   * backup, a confirmation by the user, or a change of the schedule's spec.
   *
   * <p>Every AerospikeBackup of the cluster for this store counts, even if this schedule did not
   * create it. The newest backup may lack data, and the user must then confirm it before any backup
   * is deleted.
   */
  static Optional<String> trigger(BackupResource.Schedule schedule, BackupObservation observed) {
    Optional<String> store = schedule.spec().backup().destination().map(BackupDestination::url);
    Stream<BackupResource.Backup> inStore =
        observed
            .othersOfCluster(BackupResource.Backup.class)
            .filter(
                backup -> backup.spec().destination().map(BackupDestination::url).equals(store));
    return Stream.of(
            newest(SchedulePolicy.backups(schedule, observed)),
            newest(inStore),
            confirmed(schedule))
        .flatMap(Optional::stream)
        .map(id -> id + "/")
        .reduce(String::concat)
        .map(ids -> ids + schedule.metadata().generation());
  }

  private static Optional<BackupId> newest(Stream<BackupResource.Backup> backups) {
    return backups
        .flatMap(backup -> backup.status().backup().stream())
        .map(BackupSummary::id)
        .max(Comparator.naturalOrder());
  }

  /**
   * Returns the largest tolerated drop in the number of records, in percent. After a larger drop,
   * the user must confirm the backup. All backups of a cluster in one store are compared with each
   * other, so the lowest value among the cluster's schedules for that store applies.
   */
  static int maxDropPercent(BackupDestination destination, BackupObservation observed) {
    return retentions(destination, observed).stream()
        .mapToInt(BackupScheduleSpec.Retention::maxRecordDropPercent)
        .min()
        .orElse(BackupScheduleSpec.DEFAULT_MAX_RECORD_DROP_PERCENT);
  }

  /**
   * Returns whether a backup may lack bins. A good backup lets every schedule of the cluster delete
   * backups in that store, so all of those schedules must accept it.
   */
  static boolean acceptsMissingBins(BackupDestination destination, BackupObservation observed) {
    List<BackupScheduleSpec.Retention> all = retentions(destination, observed);
    return !all.isEmpty() && all.stream().allMatch(BackupScheduleSpec.Retention::acceptMissingBins);
  }

  private static List<BackupScheduleSpec.Retention> retentions(
      BackupDestination destination, BackupObservation observed) {
    Optional<String> store = Optional.of(destination.url());
    return observed
        .othersOfCluster(BackupResource.Schedule.class)
        .map(BackupResource.Schedule::spec)
        .filter(spec -> spec.backup().destination().map(BackupDestination::url).equals(store))
        .map(BackupScheduleSpec::retention)
        .toList();
  }

  /** Returns the backup that a person has confirmed. */
  static Optional<BackupId> confirmed(BackupResource.Schedule schedule) {
    return BackupId.parse(
        schedule.metadata().annotations().getOrDefault(BackupScheduleSpec.CONFIRM, ""));
  }

  /**
   * Returns the expired backups. The last good backup never expires. Nothing expires while the
   * newest backup may lack data and the user has not confirmed it.
   */
  static List<BackupId> select(
      BackupScheduleSpec.Retention retention, JobResult.Listed listed, Instant now) {
    if (listed.unconfirmed().isPresent()) {
      return List.of();
    }
    int surplus = retention.maxCount().map(kept -> listed.completeCount() - kept).orElse(0);
    Instant oldestKept = retention.maxAge().map(now::minus).orElse(Instant.MIN);
    List<BackupId> complete = listed.complete();
    return IntStream.range(0, Math.min(complete.size(), listed.completeCount() - 1))
        .filter(index -> index < surplus || complete.get(index).startedAt().isBefore(oldestKept))
        .mapToObj(complete::get)
        .filter(id -> complete.stream().anyMatch(newer -> isBetween(newer, id, now)))
        .toList();
  }

  /**
   * Returns whether a backup is newer than another and not dated in the future. A backup with a
   * wrong date must not cause the deletion of others.
   */
  private static boolean isBetween(BackupId backup, BackupId older, Instant now) {
    return backup.compareTo(older) > 0 && !backup.startedAt().isAfter(now);
  }

  /**
   * Returns the selection without the backups that a restore still needs, or would need for a
   * retry.
   */
  static List<BackupId> withoutRestored(List<BackupId> selected, BackupObservation observed) {
    List<BackupId> needed =
        observed
            .others(BackupResource.Restore.class)
            .filter(restore -> restore.status().phase() != BackupPhase.COMPLETED)
            .flatMap(restore -> RestorePolicy.backupId(restore, observed).stream())
            .toList();
    return selected.stream().filter(id -> !needed.contains(id)).toList();
  }
}
