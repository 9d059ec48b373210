package io.acko.adapters.crd.model.status;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.acko.adapters.crd.model.spec.SchemaEnums;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.BackupPhase;
import io.acko.domain.status.BackupStatus;
import io.acko.domain.status.JobAttempts;
import io.fabric8.crd.generator.annotation.SchemaFrom;
import io.fabric8.generator.annotation.Min;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The {@code status} of an AerospikeBackup or an AerospikeRestore. */
public record AerospikeBackupStatus(
    @JsonPropertyDescription(
            "Pending, Running, Completed or Failed. The condition Ready explains the phase.")
        @SchemaFrom(type = SchemaEnums.BackupPhase.class)
        String phase,
    @JsonPropertyDescription("The metadata.generation that the status describes.") @Min(0)
        long observedGeneration,
    @JsonPropertyDescription("The conditions Ready, Reconciling and Stalled.")
        List<ConditionStatus> conditions,
    @JsonPropertyDescription("Number of Jobs started so far.") @Min(0) int attempts,
    @JsonPropertyDescription("Name of the Job, until its result is recorded.")
        Optional<String> activeJob,
    @JsonPropertyDescription("State of the circuit breaker of this resource.")
        CircuitBreakerStatus circuitBreaker,
    @JsonPropertyDescription(
            "UID of the cluster that the last attempt read or wrote. If a restore lacks "
                + "this field, it has written no records.")
        Optional<String> clusterUID,
    @JsonPropertyDescription("Start of the last attempt to read or write records.")
        Optional<Instant> startTime,
    @JsonPropertyDescription("Time at which the phase became Completed.")
        Optional<Instant> completionTime,
    @JsonPropertyDescription("The backup that was written, or that is restored.")
        Optional<BackupSummaryStatus> backup,
    @JsonPropertyDescription(
            "Whether the next attempt is waiting until the previous Job and its pod are " + "gone.")
        boolean awaitsFormerJob) {

  /** Converts a domain value. */
  public static AerospikeBackupStatus of(BackupStatus status) {
    return new AerospikeBackupStatus(
        status.phase().text(),
        status.observedGeneration(),
        status.conditions().stream().map(ConditionStatus::of).toList(),
        status.attempts().count(),
        status.attempts().activeJob(),
        CircuitBreakerStatus.of(status.attempts().breaker()),
        status.clusterUid().map(Uid::text),
        status.startTime(),
        status.completionTime(),
        status.backup().map(BackupSummaryStatus::of),
        status.awaitsFormerJob());
  }

  /** Returns the domain value. */
  public BackupStatus toDomain() {
    return new BackupStatus(
        BackupPhase.of(phase),
        observedGeneration,
        conditions.stream().flatMap(condition -> condition.toDomain().stream()).toList(),
        new JobAttempts(attempts, activeJob, circuitBreaker.toDomain()),
        clusterUID.map(Uid::new),
        startTime,
        completionTime,
        backup.map(BackupSummaryStatus::toDomain),
        awaitsFormerJob);
  }
}
