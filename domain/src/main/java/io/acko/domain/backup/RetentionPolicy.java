package io.acko.domain.backup;

import io.acko.domain.backup.job.JobResult;
import io.acko.domain.observation.BackupResource;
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
 * Selects the backups of a schedule to delete from the store. It works from the store's manifests,
 * because after a disaster the AerospikeBackups are gone.
 */
final class RetentionPolicy {

  private RetentionPolicy() {}

  /**
   * Returns the newest completed backup that has records. Only older ones are deleted, so nothing
   * is deleted while the cluster is empty.
   */
  static Optional<BackupId> newest(BackupResource.Schedule schedule, BackupObservation observed) {
    return completed(schedule, observed)
        .filter(summary -> summary.records() > 0)
        .map(BackupSummary::id)
        .max(Comparator.naturalOrder());
  }

  /** Treats backups without records like failed attempts, so that they displace no other backup. */
  static JobResult.Listed withoutEmpty(
      JobResult.Listed listed, BackupResource.Schedule schedule, BackupObservation observed) {
    List<BackupId> empty =
        completed(schedule, observed)
            .filter(summary -> summary.records() == 0)
            .map(BackupSummary::id)
            .toList();
    return new JobResult.Listed(
        listed.completeCount() - empty.size(),
        listed.complete().stream().filter(id -> !empty.contains(id)).toList(),
        Stream.concat(
                listed.incomplete().stream(), listed.complete().stream().filter(empty::contains))
            .toList());
  }

  private static Stream<BackupSummary> completed(
      BackupResource.Schedule schedule, BackupObservation observed) {
    return SchedulePolicy.backups(schedule, observed)
        .filter(
            backup -> backup.spec().destination().equals(schedule.spec().backup().destination()))
        .flatMap(backup -> backup.status().backup().stream());
  }

  /** Returns a value that changes whenever the retention has to be applied again. */
  static Optional<String> trigger(BackupResource.Schedule schedule, BackupObservation observed) {
    return newest(schedule, observed)
        .filter(_ -> schedule.spec().retention().isSet())
        .map(id -> id + "/" + schedule.metadata().generation());
  }

  /**
   * Returns the expired backups and the remains of failed attempts, but never the newest backup.
   */
  static List<BackupId> select(
      BackupScheduleSpec.Retention retention,
      JobResult.Listed listed,
      BackupId newest,
      Instant now) {
    int surplus = retention.maxCount().map(kept -> listed.completeCount() - kept).orElse(0);
    Instant oldestKept = retention.maxAge().map(now::minus).orElse(Instant.MIN);
    List<BackupId> complete = listed.complete();
    Stream<BackupId> expired =
        IntStream.range(0, Math.min(complete.size(), listed.completeCount() - 1))
            .filter(
                index -> index < surplus || complete.get(index).startedAt().isBefore(oldestKept))
            .mapToObj(complete::get);
    return Stream.concat(expired, listed.incomplete().stream())
        .filter(id -> id.compareTo(newest) < 0)
        .toList();
  }

  /** Removes the backups that a restore still needs, or would need for a retry. */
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
