package io.acko.domain.status;

import io.acko.domain.spec.Uid;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The status of an AerospikeBackup or an AerospikeRestore.
 *
 * @param conditions {@code Ready}, {@code Reconciling} and {@code Stalled}. The reason and message
 *     of {@code Ready} explain every phase.
 * @param clusterUid the cluster that the last attempt read or wrote; empty for a restore that has
 *     written nothing
 * @param startTime when the last attempt to read or write records started
 * @param completionTime when the phase became {@code Completed}
 * @param backup the backup that was written or is being restored. It is empty for a completed
 *     restore that found no backup
 * @param awaitsFormerJob whether the next attempt is waiting until the previous Job and its pod are
 *     gone
 */
public record BackupStatus(
    BackupPhase phase,
    long observedGeneration,
    List<Condition> conditions,
    JobAttempts attempts,
    Optional<Uid> clusterUid,
    Optional<Instant> startTime,
    Optional<Instant> completionTime,
    Optional<BackupSummary> backup,
    boolean awaitsFormerJob) {

  /** The status of a resource that has not been reconciled. */
  public static final BackupStatus NONE =
      new BackupStatus(
          BackupPhase.PENDING,
          0,
          List.of(),
          JobAttempts.NONE,
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          /* awaitsFormerJob= */ false);

  public BackupStatus {
    conditions = List.copyOf(conditions);
  }

  /** Returns the condition that explains the phase. */
  public Optional<Condition> ready() {
    return conditions.stream().filter(one -> one.type() == ConditionType.READY).findAny();
  }

  /** Returns the message of the {@code Ready} condition; the empty string if there is none. */
  public String message() {
    return ready().map(Condition::message).orElse("");
  }

  /**
   * Returns {@code ": "} and the message of the {@code Ready} condition, to be appended to the
   * message of another resource. Returns the empty string if there is no such condition.
   */
  public String detail() {
    return ready().map(ready -> ": " + ready.message()).orElse("");
  }

  /** Returns a copy that records the start of an attempt on a cluster. */
  public BackupStatus withAttempt(Uid cluster, Instant start) {
    return with(Optional.of(cluster), Optional.of(start), backup);
  }

  /** Returns a copy for a restore that has written nothing. */
  public BackupStatus withoutAttempt() {
    return with(Optional.empty(), Optional.empty(), backup);
  }

  public BackupStatus withBackup(BackupSummary summary) {
    return with(clusterUid, startTime, Optional.of(summary));
  }

  /**
   * Returns a copy with a later observed generation. It is used when an edit of the spec does not
   * affect the result.
   */
  public BackupStatus withGeneration(long generation) {
    return new BackupStatus(
        phase,
        generation,
        conditions.stream()
            .map(
                one ->
                    new Condition(
                        one.type(),
                        one.status(),
                        one.reason(),
                        one.message(),
                        generation,
                        one.lastTransitionTime()))
            .toList(),
        attempts,
        clusterUid,
        startTime,
        completionTime,
        backup,
        awaitsFormerJob);
  }

  private BackupStatus with(
      Optional<Uid> cluster, Optional<Instant> start, Optional<BackupSummary> summary) {
    return new BackupStatus(
        phase,
        observedGeneration,
        conditions,
        attempts,
        cluster,
        start,
        completionTime,
        summary,
        awaitsFormerJob);
  }
}
