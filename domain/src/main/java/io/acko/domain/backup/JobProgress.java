package io.acko.domain.backup;

import io.acko.domain.observation.BackupResource;
import io.acko.domain.plan.Requeue;
import io.acko.domain.reconcile.report.TextTruncation;
import io.acko.domain.status.BackupPhase;
import io.acko.domain.status.BackupStatus;
import io.acko.domain.status.Condition;
import io.acko.domain.status.ConditionType;
import io.acko.domain.status.JobAttempts;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What one reconcile has decided about the Jobs of a backup, restore or schedule.
 *
 * @param writes the writes that may run only after the status has been stored
 */
record JobProgress(
    State state,
    String reason,
    String message,
    JobAttempts attempts,
    List<BackupWrite> writes,
    Requeue requeue) {

  /** The maximum size of a condition's message, in bytes. */
  private static final int MAX_MESSAGE = 4096;

  enum State {
    WAITING,
    RUNNING,
    SUCCEEDED,
    /** The operator has stopped retrying. */
    FAILED
  }

  JobProgress withState(State other) {
    return shownAs(other, reason, message);
  }

  JobProgress shownAs(State otherState, String otherReason, String otherMessage) {
    return new JobProgress(otherState, otherReason, otherMessage, attempts, writes, requeue);
  }

  boolean createsJob() {
    return writes.stream().anyMatch(BackupWrite.CreateJob.class::isInstance);
  }

  /** Returns the status of a backup or restore with this progress. */
  BackupStatus status(BackupStatus status, BackupObservation observed) {
    return new BackupStatus(
        switch (state) {
          case WAITING -> BackupPhase.PENDING;
          case RUNNING -> BackupPhase.RUNNING;
          case SUCCEEDED -> BackupPhase.COMPLETED;
          case FAILED -> BackupPhase.FAILED;
        },
        observed.resource().metadata().generation(),
        conditions(status.conditions(), observed),
        attempts,
        status.clusterUid(),
        status.startTime(),
        state == State.SUCCEEDED ? Optional.of(observed.statusTime()) : Optional.empty(),
        status.backup(),
        reason.equals(BackupReason.WAITING_FOR_JOB.text()));
  }

  /**
   * Returns the conditions Ready, Reconciling and Stalled (the kstatus convention). Exactly one of
   * them is true. A condition keeps its transition time until its status changes.
   */
  List<Condition> conditions(List<Condition> before, BackupObservation observed) {
    return Stream.of(ConditionType.READY, ConditionType.RECONCILING, ConditionType.STALLED)
        .map(type -> condition(type, before, observed))
        .toList();
  }

  private Condition condition(
      ConditionType type, List<Condition> before, BackupObservation observed) {
    ConditionType holding =
        switch (state) {
          case WAITING, RUNNING -> ConditionType.RECONCILING;
          case SUCCEEDED -> ConditionType.READY;
          case FAILED -> ConditionType.STALLED;
        };
    Condition.Status status = Condition.Status.of(type == holding);
    return new Condition(
        type,
        status,
        reason,
        type == holding || type == ConditionType.READY
            ? TextTruncation.truncate(message, MAX_MESSAGE)
            : "",
        observed.resource().metadata().generation(),
        before.stream()
            .filter(former -> former.type() == type && former.status() == status)
            .map(Condition::lastTransitionTime)
            .findAny()
            .orElse(observed.statusTime()));
  }

  /** Returns the plan. If the status has changed, the plan stores it before all other writes. */
  BackupPlan plan(BackupResource updated, BackupObservation observed) {
    List<BackupWrite> all = new ArrayList<>();
    if (!updated.equals(observed.resource())) {
      all.add(new BackupWrite.UpdateStatus(updated));
    }
    ClusterBinding.write(observed).ifPresent(all::add);
    all.addAll(writes);
    if (!updated.metadata().retryTokens().isEmpty()) {
      all.add(new BackupWrite.RemoveRetryTokens());
    }
    return new BackupPlan(all, requeue);
  }
}
