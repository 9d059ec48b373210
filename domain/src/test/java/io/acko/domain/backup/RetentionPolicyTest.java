package io.acko.domain.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.BackupFixtures;
import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.TestCluster;
import io.acko.domain.backup.job.JobResult;
import io.acko.domain.breaker.CircuitBreakerConfig;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonParser;
import io.acko.domain.observation.BackupMetadata;
import io.acko.domain.observation.BackupResource;
import io.acko.domain.observation.ObservedJob;
import io.acko.domain.spec.BackupDestination;
import io.acko.domain.spec.BackupId;
import io.acko.domain.spec.BackupKind;
import io.acko.domain.spec.BackupScheduleSpec;
import io.acko.domain.status.BackupPhase;
import io.acko.domain.status.BackupScheduleStatus;
import io.acko.domain.status.BackupState;
import io.acko.domain.status.BackupStatus;
import io.acko.domain.status.Condition;
import io.acko.domain.status.JobAttempts;
import io.acko.domain.status.UnconfirmedBackup;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RetentionPolicyTest {

  private static final Instant NOW = Instant.parse("2026-01-10T12:00:00Z");

  private static List<BackupId> days(int... days) {
    return IntStream.of(days)
        .mapToObj(day -> new BackupId("202601%02dT000000Z-nightly-x".formatted(day)))
        .toList();
  }

  private static List<BackupId> select(String retention, JobResult.Listed listed) {
    JsonObject spec = JsonObject.of("retention", JsonParser.parse(retention).orElseThrow());
    return RetentionPolicy.select(BackupScheduleSpec.read(spec).retention(), listed, NOW);
  }

  private static JobResult.Listed listed(int... days) {
    return new JobResult.Listed(days.length, days(days), Optional.empty(), List.of());
  }

  @Test
  void deletesTheOldestBeyondTheCount() {
    assertThat(select("{\"maxCount\":2}", listed(1, 2, 3, 4))).isEqualTo(days(1, 2));
  }

  @Test
  void deletesWhatExceedsEitherLimit() {
    assertThat(select("{\"maxCount\":3,\"maxAgeDays\":3}", listed(1, 7, 8, 9)))
        .isEqualTo(days(1, 7));
  }

  @Test
  void keepsTheNewestHoweverOldItIs() {
    assertThat(select("{\"maxAgeDays\":1}", listed(1, 2))).isEqualTo(days(1));
  }

  @Test
  void keepsTheCompletedBackupIfAnotherHasALaterTime() {
    assertThat(select("{\"maxCount\":1}", listed(1, 2, 19))).isEqualTo(days(1));
  }

  @Test
  void countsTheBackupsThatATruncatedListLacks() {
    JobResult.Listed truncated =
        new JobResult.Listed(6, days(1, 2, 3), Optional.empty(), List.of());

    assertThat(select("{\"maxCount\":4}", truncated)).isEqualTo(days(1, 2));
  }

  /** A pending restore has yet to read its backup, and the user can retry a failed restore. */
  @ParameterizedTest
  @CsvSource({"PENDING, true", "RUNNING, true", "FAILED, true", "COMPLETED, false"})
  void keepsTheBackupOfARestoreUntilItHasCompleted(BackupPhase phase, boolean kept) {
    JsonObject manifest =
        Doc.of(
            "{metadata: {name: undo}, spec: {clusterName: demo, source: {pvc: {claimName: backups}}, backupId: %s}}"
                .formatted(days(1).getFirst().text()));
    BackupObservation observed =
        observe(
            schedule("demo", "backups", 33, BackupScheduleStatus.NONE),
            BackupFixtures.restore(manifest, BackupFixtures.status(phase, "")));

    assertThat(RetentionPolicy.withoutRestored(days(1, 2), observed))
        .isEqualTo(kept ? days(2) : days(1, 2));
  }

  @Test
  void strictestScheduleOfTheClusterAndStoreSetsTheToleratedDrop() {
    BackupObservation observed =
        observe(
            BackupFixtures.backup("manual", BackupStatus.NONE),
            schedule("demo", "backups", 80, BackupScheduleStatus.NONE),
            schedule("demo", "backups", 60, BackupScheduleStatus.NONE),
            schedule("demo", "archive", 10, BackupScheduleStatus.NONE),
            schedule("other", "backups", 20, BackupScheduleStatus.NONE));

    assertThat(RetentionPolicy.maxDropPercent(new BackupDestination.Pvc("backups", ""), observed))
        .isEqualTo(60);
    assertThat(RetentionPolicy.maxDropPercent(new BackupDestination.Pvc("unused", ""), observed))
        .isEqualTo(33);
  }

  @ParameterizedTest
  @CsvSource({"true, backups, true", "false, backups, false", "true, unused, false"})
  void everyScheduleOfAStoreMustAcceptMissingBins(boolean second, String claim, boolean accepted) {
    BackupObservation observed =
        observe(
            BackupFixtures.backup("manual", BackupStatus.NONE), accepting(true), accepting(second));

    assertThat(RetentionPolicy.acceptsMissingBins(new BackupDestination.Pvc(claim, ""), observed))
        .isEqualTo(accepted);
  }

  private static BackupResource.Schedule accepting(boolean accepts) {
    BackupResource.Schedule plain = schedule("demo", "backups", 33, BackupScheduleStatus.NONE);
    JsonObject retention = Doc.of("{retention: {acceptMissingBins: " + accepts + "}}");
    return new BackupResource.Schedule(
        plain.metadata(),
        BackupScheduleSpec.read(plain.spec().document().overlaidBy(retention)),
        plain.status());
  }

  @Test
  void scheduleWithAKeptBackupIsReadyAndNamesIt() {
    var status =
        new BackupScheduleStatus(
            1,
            List.of(),
            JobAttempts.NONE,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            List.of(),
            Optional.empty(),
            days(3));

    BackupPlan plan =
        new BackupPlanner(CircuitBreakerConfig.DEFAULT, "acko")
            .plan(observe(schedule("demo", "backups", 33, status)));

    var update = (BackupWrite.UpdateStatus) plan.writes().getFirst();
    BackupScheduleStatus written = ((BackupResource.Schedule) update.resource()).status();
    assertThat(written.kept()).isEqualTo(days(3));
    assertThat(written.conditions().getFirst().status()).isEqualTo(Condition.Status.TRUE);
    assertThat(written.conditions().getFirst().message())
        .contains(days(3).getFirst().text(), BackupScheduleSpec.CONFIRM);
  }

  private static BackupResource.Schedule schedule(
      String cluster, String claim, int percent, BackupScheduleStatus status) {
    return new BackupResource.Schedule(
        BackupMetadata.read(
            BackupKind.SCHEDULE,
            Doc.of("{metadata: {namespace: data, name: nightly, generation: 1}}")),
        BackupScheduleSpec.read(
            Doc.of(
                "{clusterName: %s, schedule: daily, destination: {pvc: {claimName: %s}}, retention: {maxRecordDropPercent: %d}}"
                    .formatted(cluster, claim, percent))),
        status);
  }

  private static BackupObservation observe(BackupResource resource, BackupResource... others) {
    return new BackupObservation(
        resource,
        List.of(others),
        Optional.of(TestCluster.stable(Clusters.spec(1)).observed()),
        ObservedJob.NONE,
        _ -> new Reading.Known<>(NOW.plusSeconds(60)),
        Optional.empty(),
        NOW);
  }

  @Test
  void deletesNothingWhileTheNewestIsUnconfirmed() {
    var newest = new UnconfirmedBackup(days(9).getFirst(), BackupState.NEW_CLUSTER, List.of());

    assertThat(
            select(
                "{\"maxAgeDays\":1}",
                new JobResult.Listed(2, days(1, 4), Optional.of(newest), List.of())))
        .isEmpty();
  }
}
