package io.acko.adapters.crd.model.status;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.acko.domain.spec.BackupId;
import io.acko.domain.status.BackupScheduleStatus;
import io.acko.domain.status.JobAttempts;
import io.acko.domain.status.RecordCounts;
import io.acko.domain.status.UnconfirmedBackup;
import io.fabric8.generator.annotation.Min;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The {@code status} of an AerospikeBackupSchedule.
 *
 * <p>Normally, a new backup allows the retention to delete older backups. A backup that may lack
 * records, for example after a data loss, does not allow that until the user confirms it. Until
 * then, that backup is "unconfirmed".
 */
public record AerospikeBackupScheduleStatus(
    @JsonPropertyDescription("The metadata.generation that the status describes.") @Min(0)
        long observedGeneration,
    @JsonPropertyDescription(
            "The conditions Ready and Stalled. Ready is False while a backup is overdue, "
                + "unconfirmed or cannot run. It is also False if the last backup or the "
                + "retention has failed.")
        List<ConditionStatus> conditions,
    @JsonPropertyDescription("Number of Jobs started so far.") @Min(0) int attempts,
    @JsonPropertyDescription("Name of the Job, until its result is recorded.")
        Optional<String> activeJob,
    @JsonPropertyDescription("State of the circuit breaker of this resource.")
        CircuitBreakerStatus circuitBreaker,
    @JsonPropertyDescription("Scheduled time of the last backup that was created.")
        Optional<Instant> lastScheduleTime,
    @JsonPropertyDescription(
            "Time of the next backup. Absent while the schedule is suspended or invalid.")
        Optional<Instant> nextScheduleTime,
    @JsonPropertyDescription("Start of the newest completed backup.")
        Optional<Instant> lastSuccessfulTime,
    @JsonPropertyDescription(
            "Identifies the newest backup and the spec for which the retention has been "
                + "applied.")
        Optional<String> retentionAppliedFor,
    @JsonPropertyDescription(
            "IDs of the backups that the retention has selected and not yet deleted.")
        List<String> pendingDeletions,
    @JsonPropertyDescription("ID and state of the newest backup, if a person has to confirm it.")
        Optional<String> unconfirmedBackup,
    @JsonPropertyDescription(
            "The Aerospike namespaces of which the unconfirmed backup may lack records.")
        List<CountsEntry> unconfirmedNamespaces,
    @JsonPropertyDescription(
            "IDs of the backups that retention keeps until you confirm a later backup. Each "
                + "is the last good backup before a temporary drop in the number of records. Only "
                + "the newest five are listed.")
        List<String> keptBackups) {

  /** The numbers of records of one Aerospike namespace in two backups. */
  public record CountsEntry(
      @JsonPropertyDescription("Name of the namespace.") String name,
      @JsonPropertyDescription("Number of records in the unconfirmed backup.") @Min(0) long records,
      @JsonPropertyDescription("Number of records in an earlier backup.") @Min(0)
          long earlierRecords,
      @JsonPropertyDescription(
              "Number of those earlier records that are missing at least, without the records that were due to expire.")
          @Min(0)
          long missingRecords) {
    static CountsEntry of(RecordCounts counts) {
      return new CountsEntry(
          counts.namespace(), counts.records(), counts.earlierRecords(), counts.missing());
    }

    RecordCounts toDomain() {
      return new RecordCounts(name, records, earlierRecords, missingRecords);
    }
  }

  /** Converts a domain value. */
  public static AerospikeBackupScheduleStatus of(BackupScheduleStatus status) {
    return new AerospikeBackupScheduleStatus(
        status.observedGeneration(),
        status.conditions().stream().map(ConditionStatus::of).toList(),
        status.attempts().count(),
        status.attempts().activeJob(),
        CircuitBreakerStatus.of(status.attempts().breaker()),
        status.lastScheduleTime(),
        status.nextScheduleTime(),
        status.lastSuccessfulTime(),
        status.retentionAppliedFor(),
        status.pendingDeletions().stream().map(BackupId::text).toList(),
        status.unconfirmed().map(UnconfirmedBackup::text),
        status.unconfirmed().stream()
            .flatMap(one -> one.counts().stream())
            .map(CountsEntry::of)
            .toList(),
        status.kept().stream().map(BackupId::text).toList());
  }

  /**
   * Returns the domain value. A backup ID is used as a directory name in the store. A malformed ID
   * could point to another directory, so it is dropped.
   */
  public BackupScheduleStatus toDomain() {
    return new BackupScheduleStatus(
        observedGeneration,
        conditions.stream().flatMap(condition -> condition.toDomain().stream()).toList(),
        new JobAttempts(attempts, activeJob, circuitBreaker.toDomain()),
        lastScheduleTime,
        nextScheduleTime,
        lastSuccessfulTime,
        retentionAppliedFor,
        pendingDeletions.stream().flatMap(id -> BackupId.parse(id).stream()).toList(),
        unconfirmedBackup.flatMap(
            text ->
                UnconfirmedBackup.parse(
                    text, unconfirmedNamespaces.stream().map(CountsEntry::toDomain).toList())),
        keptBackups.stream().flatMap(id -> BackupId.parse(id).stream()).toList());
  }
}
