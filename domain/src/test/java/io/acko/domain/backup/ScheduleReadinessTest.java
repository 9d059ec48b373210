package io.acko.domain.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.BackupFixtures;
import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.TestCluster;
import io.acko.domain.breaker.CircuitBreaker;
import io.acko.domain.breaker.CircuitBreakerConfig;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.BackupMetadata;
import io.acko.domain.observation.BackupResource;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedJob;
import io.acko.domain.plan.Requeue;
import io.acko.domain.spec.BackupKind;
import io.acko.domain.spec.BackupScheduleSpec;
import io.acko.domain.spec.BackupSpec;
import io.acko.domain.status.BackupPhase;
import io.acko.domain.status.BackupScheduleStatus;
import io.acko.domain.status.BackupStatus;
import io.acko.domain.status.Condition;
import io.acko.domain.status.JobAttempts;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A daily schedule is not Ready while its backup cannot run, and only then. */
class ScheduleReadinessTest {
  private static final Instant START = Instant.parse("2026-06-02T00:00:00Z");
  private static final String NAME = "nightly-202606020000";
  private static final String NO_SECRET = "secret s3 not found";
  private static final String NO_STORE = "connection refused";
  private static final ObservedCluster CLUSTER = TestCluster.stable(Clusters.spec(3)).observed();
  private static final JsonObject SPEC =
      Doc.of(
          "{clusterName: demo, schedule: daily, destination: {s3: {bucket: backups, region: eu}}}");

  private final List<BackupResource> backups = new ArrayList<>();
  private BackupResource.Schedule schedule =
      new BackupResource.Schedule(
          metadata(BackupKind.SCHEDULE, "nightly", START.minusSeconds(60)),
          BackupScheduleSpec.read(SPEC),
          BackupScheduleStatus.NONE);
  private Instant now = START;

  @Test
  void reportsAJobThatCannotStartAfterFiveMinutes() {
    backup(NAME, JobProgress.State.WAITING, BackupReason.JOB_CANNOT_START, 0);
    Instant endOfGrace = START.plus(Duration.ofMinutes(5));
    assertThat(reconcile().requeue()).isEqualTo(Requeue.at(endOfGrace));
    assertThat(ready()).startsWith("TRUE Scheduled");

    now = endOfGrace;

    assertThat(ready())
        .isEqualTo("FALSE JobCannotStart: AerospikeBackup " + NAME + ": " + NO_SECRET);
    assertThat(reconcile().writes()).isEmpty();
    assertThat(reconcile().requeue()).isEqualTo(Requeue.at(START.plus(Duration.ofDays(1))));
  }

  @Test
  void staysNotReadyBetweenAttemptsThatCannotStart() {
    backup(NAME, JobProgress.State.WAITING, BackupReason.JOB_CANNOT_START, 0);
    now = START.plus(Duration.ofMinutes(10));
    assertThat(ready()).startsWith("FALSE JobCannotStart");

    backup(NAME, JobProgress.State.WAITING, BackupReason.RETRY_PENDING, 1);
    assertThat(ready()).startsWith("FALSE RetryPending");
    backup(NAME, JobProgress.State.WAITING, BackupReason.WAITING_FOR_JOB, 1);
    assertThat(ready()).startsWith("FALSE RetryPending");
    backup(NAME, JobProgress.State.WAITING, BackupReason.JOB_CANNOT_START, 1);
    assertThat(ready()).startsWith("FALSE JobCannotStart");
  }

  @Test
  void isReadyAgainWhenTheJobStarts() {
    backup(NAME, JobProgress.State.WAITING, BackupReason.JOB_CANNOT_START, 0);
    now = START.plus(Duration.ofMinutes(6));
    assertThat(ready()).startsWith("FALSE JobCannotStart");

    backup(NAME, JobProgress.State.RUNNING, BackupReason.JOB_RUNNING, 0);

    assertThat(ready()).startsWith("TRUE Scheduled");
  }

  @Test
  void reportsTheSecondFailureUntilTheBackupCompletes() {
    backup(NAME, JobProgress.State.WAITING, BackupReason.RETRY_PENDING, 1);
    assertThat(ready()).startsWith("TRUE Scheduled");

    backup(NAME, JobProgress.State.WAITING, BackupReason.RETRY_PENDING, 2);
    assertThat(ready()).startsWith("FALSE RetryPending").contains(NAME, NO_STORE);
    backup(NAME, JobProgress.State.RUNNING, BackupReason.JOB_RUNNING, 2);
    assertThat(ready()).startsWith("FALSE RetryPending").contains(NAME, NO_STORE);

    backup(NAME, JobProgress.State.SUCCEEDED, BackupReason.BACKED_UP, 0);
    assertThat(ready()).startsWith("TRUE Scheduled");
  }

  @Test
  void staysReadyDuringALongWaitForTheCluster() {
    backup(NAME, JobProgress.State.WAITING, BackupReason.WAITING_FOR_CLUSTER, 0);
    now = START.plus(Duration.ofHours(6));

    assertThat(ready()).startsWith("TRUE Scheduled");
  }

  @Test
  void ignoresAnOlderBackupThatWaitsForALostNode() {
    backup("nightly-202606010000", JobProgress.State.WAITING, BackupReason.WAITING_FOR_JOB, 2);
    backup(NAME, JobProgress.State.SUCCEEDED, BackupReason.BACKED_UP, 0);

    assertThat(ready()).startsWith("TRUE Scheduled");
  }

  @Test
  void reportsAManualBackupWithItsSettingsUntilALaterOneCompletes() {
    backup(NAME, JobProgress.State.SUCCEEDED, BackupReason.BACKED_UP, 0);
    backup("once", JobProgress.State.WAITING, BackupReason.RETRY_PENDING, 2);
    assertThat(ready()).startsWith("FALSE RetryPending").contains("once", NO_STORE);

    backup("once", JobProgress.State.FAILED, BackupReason.BACKUP_FAILED, 10);
    assertThat(ready()).startsWith("FALSE BackupFailed");

    backup("twice", JobProgress.State.SUCCEEDED, BackupReason.BACKED_UP, 0);
    assertThat(ready()).startsWith("TRUE Scheduled");
  }

  @Test
  void manualBackupDoesNotHideAFailure() {
    backup(NAME, JobProgress.State.FAILED, BackupReason.BACKUP_FAILED, 10);
    backup("once", JobProgress.State.SUCCEEDED, BackupReason.BACKED_UP, 0);

    assertThat(ready()).startsWith("FALSE BackupFailed");
  }

  @Test
  void ignoresAManualBackupToAnotherStore() {
    backups.add(BackupFixtures.backup("other", BackupFixtures.status(BackupPhase.FAILED, "")));

    assertThat(ready()).startsWith("TRUE Scheduled");
  }

  /** Stores a backup whose attempt has just started. Its name decides whether it is manual. */
  private void backup(String name, JobProgress.State state, BackupReason reason, int failures) {
    CircuitBreaker breaker = CircuitBreaker.NEW;
    for (int i = 0; i < failures; i++) {
      Failure failure = new Failure.PodFailed(FailureReason.JOB_FAILED, NO_STORE);
      breaker = breaker.failed(breaker.input(), failure, now, CircuitBreakerConfig.DEFAULT).next();
    }
    boolean hasJob = reason == BackupReason.JOB_CANNOT_START || reason == BackupReason.JOB_RUNNING;
    JobAttempts attempts =
        new JobAttempts(failures + 1, hasJob ? Optional.of(name) : Optional.empty(), breaker);
    String message = reason == BackupReason.JOB_CANNOT_START ? NO_SECRET : breaker.message();
    BackupStatus status =
        new JobProgress(state, reason.text(), message, attempts, List.of(), Requeue.ON_CHANGE)
            .status(BackupStatus.NONE.withAttempt(Clusters.UID, now), observe());
    backups.removeIf(former -> former.metadata().name().equals(name));
    backups.add(
        new BackupResource.Backup(
            metadata(BackupKind.BACKUP, name, START), BackupSpec.read(SPEC), status));
  }

  private String ready() {
    var _ = reconcile();
    Condition ready = schedule.status().conditions().getFirst();
    return ready.status().name() + " " + ready.reason() + ": " + ready.message();
  }

  private BackupPlan reconcile() {
    BackupPlan plan = new BackupPlanner(CircuitBreakerConfig.DEFAULT, "acko").plan(observe());
    for (BackupWrite write : plan.writes()) {
      if (write instanceof BackupWrite.UpdateStatus(BackupResource.Schedule updated)) {
        schedule = updated;
      }
    }
    return plan;
  }

  private BackupObservation observe() {
    return new BackupObservation(
        schedule,
        backups,
        Optional.of(CLUSTER),
        ObservedJob.NONE,
        time -> new Reading.Known<>(time.truncatedTo(ChronoUnit.DAYS).plus(Duration.ofDays(1))),
        Optional.empty(),
        now);
  }

  private static BackupMetadata metadata(BackupKind kind, String name, Instant created) {
    JsonObject metadata =
        Doc.of("{namespace: data, uid: uid-job, resourceVersion: 5, generation: 1}")
            .overlaidBy(JsonObject.of("name", name))
            .overlaidBy(JsonObject.of("creationTimestamp", created.toString()))
            .with(
                "labels",
                name.startsWith("nightly")
                    ? JsonObject.of(BackupScheduleSpec.LABEL, "nightly")
                    : JsonObject.EMPTY);
    return BackupMetadata.read(kind, JsonObject.of("metadata", metadata));
  }
}
