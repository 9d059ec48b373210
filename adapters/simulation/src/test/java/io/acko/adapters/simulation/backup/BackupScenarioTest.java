package io.acko.adapters.simulation.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.api.SimulationTest;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.adapters.simulation.kubernetes.ApiFault;
import io.acko.adapters.simulation.kubernetes.FaultInjectingApi;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.ObjectStatus;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.BackupKind;
import io.acko.domain.status.BackupPhase;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.Headline;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Backups, restores and schedules against the simulated cluster, one behaviour at a time. */
@SimulationTest
class BackupScenarioTest {

  private static final Duration HOURS = Duration.ofHours(5);
  private static final String OLD = "20200101T000000Z-old-1";

  private final WhiteBoxCluster cluster = BackupFixture.newCluster();

  private BackupFixture withRecords() {
    return BackupFixture.withRecords(cluster, UnaryOperator.identity());
  }

  private BackupFixture withBackup() {
    return BackupFixture.withBackup(cluster, UnaryOperator.identity());
  }

  @Test
  void restoresABackupByNameIntoARecreatedCluster() {
    BackupFixture fixture = withRecords();
    ObjectKey backup = fixture.backup("one");
    ObjectKey restore = fixture.create(BackupKind.RESTORE, "back", "\"backupName\":\"one\"");
    fixture.await(backup, BackupPhase.COMPLETED);
    fixture.await(restore, BackupPhase.FAILED);
    assertThat(fixture.status(backup, "backup", "records")).isEqualTo("40");

    cluster.env().user().deleteCluster();
    cluster.await(cluster.env().user()::isGone);
    fixture.deleteAll(Kinds.PVC);
    fixture.force(restore);
    fixture.awaitReason(restore, "ClusterNotFound");
    cluster.edit(_ -> {}).awaitPhase(ClusterPhase.COMPLETED);
    fixture.await(restore, BackupPhase.COMPLETED);

    assertThat(fixture.ready(restore)).contains("40 records written");
    assertThat(fixture.read("key-7")).contains("key-7");
    assertThat(fixture.violations).isEmpty();
  }

  @Test
  @Tag("full")
  void manualBackupThatHasFailedIsRetriedOnlyByForce() {
    BackupFixture fixture = withRecords();
    fixture.store.setOutage(Optional.of(FailureReason.STORE_ACCESS_DENIED));
    ObjectKey backup = fixture.backup("one");
    fixture.await(backup, BackupPhase.FAILED);
    cluster.advance(Duration.ofMinutes(1));
    fixture.killOperator();

    assertThat(fixture.changesWithin(HOURS)).isZero();
    assertThat(fixture.warnings(backup))
        .containsExactlyInAnyOrder("AttemptFailed", "StoreAccessDenied");
    assertThat(fixture.ready(backup)).contains("kubectl annotate aerospikebackup one -n default");
    assertThat(fixture.objects.list(Kinds.JOB_POD)).as("kept for its log").hasSize(1);

    fixture.store.setOutage(Optional.empty());
    fixture.force(backup);
    fixture.await(backup, BackupPhase.COMPLETED);
    assertThat(fixture.status(backup, "attempts")).isEqualTo("11");
    assertThat(fixture.objects.get(backup).orElseThrow().annotation("acko.io/force-reconcile"))
        .isEmpty();
    cluster.advance(Duration.ofMinutes(1));
    assertThat(fixture.changesWithin(HOURS)).isZero();
  }

  @Test
  @Tag("full")
  void unreachableStoreFailsABackupAfterTenAttempts() {
    BackupFixture fixture = withRecords();
    fixture.store.setOutage(Optional.of(FailureReason.STORE_UNAVAILABLE));
    ObjectKey backup = fixture.backup("one");
    Duration start = cluster.elapsed();
    fixture.await(backup, BackupPhase.FAILED);

    assertThat(fixture.status(backup, "attempts")).isEqualTo("10");
    assertThat(cluster.elapsed().minus(start)).isGreaterThan(Duration.ofMinutes(8));
    assertThat(fixture.warnings(backup))
        .containsExactlyInAnyOrder("AttemptFailed", "StoreUnavailable");
  }

  @Test
  @Tag("full")
  void runningRetryStillNamesTheLastFailure() {
    BackupFixture fixture = withRecords();
    fixture.store.setOutage(Optional.of(FailureReason.STORE_UNAVAILABLE));
    ObjectKey backup = fixture.backup("one");
    fixture.awaitReason(backup, "RetryPending");
    String cause = fixture.ready(backup).replaceAll("^RetryPending: |\\. Failure 1 .*", "");
    fixture.store.setOutage(Optional.empty());

    for (String state : new String[] {"WaitingForJob", "JobRunning: Started", "JobRunning: Job"}) {
      fixture.awaitReason(backup, state);
      assertThat(fixture.ready(backup)).contains("The last attempt failed: " + cause);
    }
  }

  @Test
  @Tag("full")
  void scheduledBackupOutlastsAnOutageWithoutBeingCalledFailed() {
    BackupFixture fixture = withRecords();
    fixture.store.setOutage(Optional.of(FailureReason.STORE_ACCESS_DENIED));
    ObjectKey schedule = fixture.schedule();
    ObjectKey backup = schedule.sibling(BackupKind.BACKUP.kind(), "hourly-202601010100");
    cluster.await(() -> fixture.status(backup, "attempts").equals("12"));
    fixture.awaitReason(backup, "RetryPending");

    assertThat(fixture.ready(backup)).contains("StoreAccessDenied", "Correct the credentials");
    assertThat(fixture.ready(schedule)).startsWith("RetryPending");
    assertThat(fixture.warnings(backup)).containsOnly("AttemptFailed");
    assertThat(cluster.status().problem(Reason.BACKUP_FAILED)).isEmpty();

    fixture.store.setOutage(Optional.empty());
    cluster.advance(Duration.ofMinutes(7));
    assertThat(fixture.status(backup, "phase")).isEqualTo("Completed");
  }

  @Test
  @Tag("full")
  void scheduledBackupFailsWhenTheNextOneIsDue() {
    BackupFixture fixture = withRecords();
    fixture.store.setOutage(Optional.of(FailureReason.STORE_UNAVAILABLE));
    ObjectKey first = fixture.schedule().sibling(BackupKind.BACKUP.kind(), "hourly-202601010100");
    ObjectKey second = first.sibling(first.kind(), "hourly-202601010200");
    fixture.awaitReason(first, "RetryPending");
    cluster.await(() -> fixture.objects.get(second).isPresent());
    cluster.advance(Duration.ofSeconds(30));

    assertThat(fixture.status(first, "phase")).isEqualTo("Failed");
    assertThat(fixture.ready(first)).contains("its next backup, " + second.name());
    assertThat(fixture.warnings(first)).contains("StoreUnavailable");
    assertThat(cluster.status().problem(Reason.BACKUP_FAILED)).isPresent();

    fixture.delete(second);
    fixture.store.setOutage(Optional.empty());
    cluster.advance(Duration.ofMinutes(10));
    assertThat(fixture.status(first, "phase")).isEqualTo("Failed");
  }

  @Test
  @Tag("full")
  void restoreThatHasWrittenNothingMakesTrials() {
    BackupFixture fixture = withBackup();
    ObjectKey restore = fixture.restoreNewest("one");
    fixture.awaitReason(restore, "BackupFound");
    fixture.store.setOutage(Optional.of(FailureReason.STORE_ACCESS_DENIED));
    cluster.advance(Duration.ofMinutes(30));
    assertThat(fixture.warnings(restore)).containsOnly("AttemptFailed");

    fixture.store.setOutage(Optional.empty());
    cluster.advance(Duration.ofMinutes(7));
    assertThat(fixture.ready(restore)).startsWith("Restored");
  }

  @Test
  @Tag("full")
  void forgottenRestoreWritesNothing() {
    BackupFixture fixture = withBackup();
    fixture.store.setOutage(Optional.of(FailureReason.STORE_ACCESS_DENIED));
    ObjectKey restore = fixture.restoreNewest("one");
    cluster.advance(Duration.ofMinutes(80));
    fixture.store.setOutage(Optional.empty());
    cluster.advance(HOURS);

    assertThat(fixture.ready(restore)).startsWith("StoreAccessDenied").contains("for an hour");
    assertThat(fixture.read("key-1")).isEmpty();
  }

  @Test
  @Tag("full")
  void refusedRestoreDoesNotFillANamespaceThatBecomesEmpty() {
    BackupFixture fixture = withBackup();
    fixture.write("key-1", "in use");
    fixture.awaitReason(fixture.restoreNewest("one"), "NamespaceNotEmpty");
    fixture.deleteRecords();
    cluster.advance(HOURS);

    assertThat(fixture.read("key-2")).isEmpty();
  }

  @Test
  @Tag("full")
  void laterRestoreEndsTheRetriesOfAnEarlierOne() {
    BackupFixture fixture = withBackup();
    fixture.store.setOutage(Optional.of(FailureReason.STORE_ACCESS_DENIED));
    ObjectKey first = fixture.restoreNewest("a");
    cluster.advance(Duration.ofMinutes(5));
    fixture.awaitReason(first, "RetryPending");
    fixture.store.setOutage(Optional.empty());
    ObjectKey second = fixture.restoreNewest("b");
    cluster.advance(Duration.ofMinutes(1));

    assertThat(fixture.ready(first)).contains("AerospikeRestore b was created later");
    assertThat(fixture.ready(second)).startsWith("Restored");
  }

  @Test
  @Tag("full")
  void restoreBetweenTrialsDoesNotHoldUpABackup() {
    BackupFixture fixture = withBackup();
    fixture.addBackup(OLD, "none", Map.of("test", BackupFixture.KEYS, "other", List.of("key")));
    ObjectKey restore = fixture.restoreNewest("one");
    cluster.advance(Duration.ofMinutes(10));
    fixture.await(fixture.backup("one"), BackupPhase.COMPLETED);

    assertThat(fixture.status(restore, "phase")).isEqualTo("Pending");
  }

  @Test
  void invalidSpecFailsWithoutAJob() {
    BackupFixture fixture = withBackup();
    ObjectKey backup = fixture.create(BackupKind.BACKUP, "one", "\"destination\":{}");
    fixture.await(backup, BackupPhase.FAILED);

    assertThat(fixture.ready(backup))
        .startsWith("InvalidSpec: spec.destination")
        .contains("create a new AerospikeBackup")
        .doesNotContain("force-reconcile");
    assertThat(fixture.objects.list(Kinds.JOB)).isEmpty();
  }

  @Test
  @Tag("full")
  void rejectedJobIsExplainedInTheStatus() {
    BackupFixture fixture = withRecords();
    cluster
        .env()
        .kubernetes()
        .api()
        .add(
            (_, key) ->
                Optional.of(ApiFault.forbidden()).filter(_ -> key.kind().equals(Kinds.JOB)));

    fixture.awaitReason(fixture.backup("one"), "Forbidden");
  }

  @Test
  @Tag("full")
  void specChangeRestartsTheAttemptWithoutAFailure() {
    BackupFixture fixture = withRecords();
    ObjectKey backup = fixture.backup("one");
    fixture.await(backup, BackupPhase.RUNNING);
    fixture.patch(backup, "{\"spec\":{\"job\":{\"parallel\":4}}}");
    fixture.await(backup, BackupPhase.COMPLETED);

    assertThat(fixture.status(backup, "attempts")).isEqualTo("2");
    assertThat(fixture.warnings(backup)).isEmpty();
    assertThat(fixture.violations).isEmpty();
  }

  @Test
  @Tag("full")
  void backupWaitsWhileAServerIsDown() {
    BackupFixture fixture = withRecords();
    ObjectKey pod = cluster.env().user().pods().getLast().key();
    cluster.env().kubernetes().failNodeOf(pod, Duration.ofMinutes(4));
    cluster.env().aerospike().kill(pod);
    cluster.advance(Duration.ofSeconds(10));
    ObjectKey backup = fixture.backup("one");
    fixture.awaitReason(backup, "WaitingForCluster");
    fixture.await(backup, BackupPhase.COMPLETED);
    fixture.checkStore();

    assertThat(fixture.status(backup, "attempts")).isEqualTo("1");
    assertThat(fixture.violations).isEmpty();
  }

  @Test
  @Tag("full")
  void restoreNeedsOverwriteForANamespaceWithRecords() {
    BackupFixture fixture = withBackup();
    fixture.write("key-1", "newer");
    ObjectKey restore = fixture.restoreNewest("one");
    fixture.await(restore, BackupPhase.FAILED);
    assertThat(fixture.ready(restore))
        .startsWith("NamespaceNotEmpty: Namespace test already has 1 records");
    assertThat(fixture.read("key-2")).isEmpty();

    fixture.patch(restore, "{\"spec\":{\"existingRecords\":\"Overwrite\"}}");
    fixture.await(restore, BackupPhase.COMPLETED);
    assertThat(fixture.read("key-1")).contains("key-1");
  }

  @Test
  @Tag("full")
  void restoreFailsIfTheClusterLacksANamespace() {
    BackupFixture fixture = withBackup();
    fixture.addBackup(OLD, "none", Map.of("test", BackupFixture.KEYS, "other", List.of("key")));

    fixture.awaitRetry(fixture.restoreNewest("one"), "NamespaceNotFound");
    assertThat(fixture.read("key-2")).isEmpty();
  }

  @Test
  void restoreFailsIfTheBackupDoesNotFit() {
    BackupFixture fixture = withBackup();
    fixture.store.setRecordBytes(1L << 30);
    fixture.addBackup(OLD, "none");

    fixture.awaitRetry(fixture.restoreNewest("one"), "NamespaceTooSmall");
    assertThat(fixture.read("key-2")).isEmpty();
  }

  @Test
  @Tag("full")
  void emptyStoreIsAnErrorUnlessTheSpecAllowsIt() {
    BackupFixture fixture = withRecords();
    ObjectKey restore = fixture.restoreNewest("one");
    fixture.awaitRetry(restore, "BackupNotFound");

    fixture.patch(restore, "{\"spec\":{\"allowNoBackup\":true}}");
    fixture.await(restore, BackupPhase.COMPLETED);
    assertThat(fixture.ready(restore)).startsWith("NoBackupFound");
  }

  @Test
  @Tag("full")
  void bootstrapRestoreOutlastsALongOutageOfTheStore() {
    BackupFixture fixture = withBackup();
    fixture.store.setOutage(Optional.of(FailureReason.STORE_UNAVAILABLE));
    ObjectKey restore = fixture.restoreNewest("one");
    fixture.patch(restore, "{\"metadata\":{\"labels\":{\"acko.io/cluster-uid\":\"any\"}}}");
    cluster.advance(HOURS);
    assertThat(fixture.status(restore, "phase")).isEqualTo("Pending");

    fixture.store.setOutage(Optional.empty());

    fixture.awaitReason(restore, "Restored");
  }

  @Test
  @Tag("full")
  void backupThatVanishedBeforeTheFirstWriteLeavesNoPartialRestore() {
    BackupFixture fixture = withBackup();

    ObjectKey restore = fixture.restoreNewest("one");
    fixture.await(restore, BackupPhase.RUNNING);
    fixture.store.remove(OLD);
    fixture.await(restore, BackupPhase.FAILED);
    assertThat(fixture.status(restore, "clusterUID")).isEmpty();

    fixture.await(fixture.backup("one"), BackupPhase.COMPLETED);
  }

  @Test
  @Tag("full")
  void partlyRestoredClusterIsNotBackedUp() {
    BackupFixture fixture = withBackup();
    ObjectKey restore = fixture.restoreNewest("one");
    cluster.await(() -> fixture.read(BackupFixture.KEYS.getFirst()).isPresent());
    fixture.store.setOutage(Optional.of(FailureReason.STORE_ACCESS_DENIED));
    fixture.await(restore, BackupPhase.FAILED);
    fixture.store.setOutage(Optional.empty());
    ObjectKey backup = fixture.backup("one");
    cluster.advance(Duration.ofMinutes(10));
    assertThat(fixture.ready(backup)).startsWith("WaitingForRestore");

    fixture.force(restore);
    fixture.await(backup, BackupPhase.COMPLETED);
    assertThat(fixture.ready(restore)).contains("20 records written, 20 already existed");
    assertThat(fixture.status(backup, "backup", "records")).isEqualTo("40");
  }

  @Test
  @Tag("full")
  void secondOfTwoRestoresFindsTheNamespaceFilled() {
    BackupFixture fixture = withBackup();
    ObjectKey first = fixture.restoreNewest("a");
    ObjectKey second = fixture.restoreNewest("b");

    fixture.awaitReason(second, "NamespaceNotEmpty");
    fixture.awaitReason(first, "Restored");
  }

  @Test
  @Tag("full")
  void scheduleKeepsItsNewestBackupsAndNoOthers() {
    BackupFixture fixture = withRecords();
    fixture.addBackup(OLD, "another");
    ObjectKey schedule = fixture.schedule();
    cluster.advance(Duration.ofMinutes(4 * 60 + 30));

    assertThat(fixture.objects.list(BackupKind.BACKUP.kind()))
        .extracting(one -> one.key().name())
        .containsExactly("hourly-202601010300", "hourly-202601010400");
    assertThat(fixture.store.complete()).hasSize(3).startsWith(OLD);
    assertThat(fixture.ready(schedule))
        .isEqualTo("Scheduled: The next backup is at 2026-01-01T05:00:00Z");
    assertThat(fixture.changesWithin(Duration.ofMinutes(20))).isZero();

    fixture.delete(schedule);
    cluster.env().user().deleteCluster();
    cluster.advance(HOURS);
    assertThat(fixture.store.complete()).hasSize(3);
    assertThat(fixture.objects.list(BackupKind.BACKUP.kind())).hasSize(2);
    assertThat(fixture.violations).isEmpty();
  }

  @Test
  @Tag("full")
  void resumedScheduleMakesUpOnlyForTheLastMissedBackup() {
    BackupFixture fixture = withRecords();
    ObjectKey schedule = fixture.schedule();
    fixture.patch(schedule, "{\"spec\":{\"suspend\":true}}");
    cluster.advance(HOURS);
    assertThat(fixture.ready(schedule)).startsWith("Suspended");

    fixture.patch(schedule, "{\"spec\":{\"suspend\":false}}");
    cluster.advance(Duration.ofMinutes(10));
    assertThat(fixture.objects.list(BackupKind.BACKUP.kind()))
        .extracting(one -> one.key().name())
        .containsExactly("hourly-202601010500");
  }

  @Test
  @Tag("full")
  void failingScheduleKeepsThreeFailuresAndEveryBackup() {
    BackupFixture fixture = withRecords();
    IntStream.rangeClosed(1, 3)
        .forEach(day -> fixture.addBackup("2020010" + day + "T000000Z-hourly-1", "hourly"));
    fixture.store.setOutage(Optional.of(FailureReason.STORE_ACCESS_DENIED));
    ObjectKey schedule = fixture.schedule();
    cluster.advance(HOURS.plusMinutes(10));

    assertThat(fixture.ready(schedule))
        .startsWith("RetryPending: AerospikeBackup hourly-202601010500 is being retried");
    assertThat(fixture.objects.list(BackupKind.BACKUP.kind()))
        .extracting(backup -> fixture.status(backup.key(), "phase"))
        .containsExactly("Failed", "Failed", "Failed", "Pending");
    assertThat(fixture.store.complete()).hasSize(3);
  }

  @Test
  @Tag("full")
  void retentionKeepsABackupThatARestoreStillNeeds() {
    BackupFixture fixture = withRecords();
    fixture.addBackup(OLD, "hourly");
    fixture.awaitReason(fixture.restoreNewest("one"), "NamespaceNotEmpty");
    fixture.schedule();
    cluster.advance(HOURS.plusMinutes(10));

    assertThat(fixture.store.complete()).hasSize(3).startsWith(OLD);
  }

  @Test
  @Tag("full")
  void scheduleOffersToConfirmANewerManualBackup() {
    BackupFixture fixture = withRecords();
    ObjectKey schedule = fixture.schedule();
    cluster.await(() -> !fixture.store.complete().isEmpty());
    fixture.deleteRecords();
    fixture.awaitReason(schedule, "BackupUnconfirmed");

    fixture.await(fixture.backup("manual"), BackupPhase.COMPLETED);
    cluster.advance(Duration.ofMinutes(2));

    assertThat(fixture.ready(schedule)).containsPattern("confirm-backup=[0-9TZ]+-manual-");
  }

  @Test
  @Tag("full")
  void dropInRecordsLeadsTheStatusUntilItIsConfirmed() {
    BackupFixture fixture = withRecords();
    ObjectKey schedule = fixture.schedule();
    cluster.await(() -> !fixture.store.complete().isEmpty());
    fixture.deleteRecords();
    fixture.awaitReason(schedule, "BackupUnconfirmed");
    cluster.advance(Duration.ofSeconds(10));

    Headline headline = Headline.of(cluster.status());
    String id = headline.shown().getFirst().subject();
    assertThat(headline.state()).isEqualTo(Headline.State.DEGRADED);
    assertThat(headline.text())
        .contains(
            "0 records of namespace test, and an earlier backup has 40",
            "deleted records can return",
            "--aerospike-namespace test --existing-records Keep");
    assertThat(Headline.lastResorts(cluster.status()).getFirst().text())
        .endsWith("confirm-backup=" + id);
    assertThat(cluster.status().lastBackup().orElseThrow().isUnconfirmed(cluster.status()))
        .isTrue();

    fixture.patch(
        schedule,
        "{\"metadata\":{\"annotations\":{\"acko.io/confirm-backup\":\"%s\"}}}".formatted(id));
    cluster.advance(Duration.ofMinutes(2));

    assertThat(Headline.of(cluster.status()).state()).isEqualTo(Headline.State.HEALTHY);
    assertThat(cluster.status().lastBackup().orElseThrow().isUnconfirmed(cluster.status()))
        .isFalse();
  }

  @Test
  void expiredRecordsAreNoLoss() {
    BackupFixture fixture = withRecords();
    BackupFixture.KEYS.subList(0, 30).forEach(key -> fixture.write(key, Duration.ofMinutes(5)));
    fixture.await(fixture.backup("before"), BackupPhase.COMPLETED);
    cluster.advance(Duration.ofMinutes(10));
    ObjectKey after = fixture.backup("after");

    fixture.await(after, BackupPhase.COMPLETED);

    assertThat(fixture.status(after, "backup", "records")).isEqualTo("10");
    assertThat(fixture.ready(after)).startsWith("BackedUp:").doesNotContain("unconfirmed");
  }

  @Test
  @Tag("full")
  void backupThatLacksABinFailsUntilTheScheduleAcceptsThat() {
    BackupFixture fixture = withRecords();
    fixture.write(BackupFixture.KEYS.getLast(), JobContainers.SERIALIZED + "cart");
    ObjectKey schedule = fixture.schedule();
    ObjectKey lacking = fixture.backup("lacking");

    fixture.await(lacking, BackupPhase.FAILED);
    fixture.awaitReason(schedule, "BackupUnconfirmed");
    cluster.advance(Duration.ofSeconds(10));

    assertThat(fixture.ready(lacking)).startsWith("BinsMissing").contains("acceptMissingBins");
    assertThat(fixture.store.complete()).containsExactly(fixture.status(lacking, "backup", "id"));
    assertThat(Headline.of(cluster.status()).text()).contains("lacks 1 bins", "acceptMissingBins");
    assertThat(cluster.status().problem(Reason.BACKUP_UNCONFIRMED)).isEmpty();
    assertThat(cluster.status().lastBackup()).isEmpty();
    fixture.await(
        fixture.create(
            BackupKind.RESTORE,
            "anyway",
            "\"backupName\":\"lacking\",\"existingRecords\":\"Keep\""),
        BackupPhase.COMPLETED);

    fixture.patch(schedule, "{\"spec\":{\"retention\":{\"acceptMissingBins\":true}}}");
    fixture.awaitReason(fixture.backup("accepted"), "CompletedWithWarnings");
    cluster.advance(Duration.ofMinutes(2));

    assertThat(fixture.ready(schedule)).startsWith("Scheduled");
    assertThat(Headline.of(cluster.status()).state()).isEqualTo(Headline.State.HEALTHY);
  }

  @Test
  @Tag("full")
  void retryNamesItsLimitAndAdviceForTheKindOfStore() {
    BackupFixture fixture = withRecords();
    fixture.store.setOutage(Optional.of(FailureReason.STORE_ACCESS_DENIED));
    ObjectKey backup = fixture.backup("one");
    ObjectKey restore = fixture.restoreNewest("two");

    for (ObjectKey key : List.of(backup, restore)) {
      fixture.awaitRetry(key, "StoreAccessDenied");
      assertThat(fixture.ready(key))
          .contains("the bucket", "10 attempts in a row", "about 9m")
          .doesNotContain("volume");
    }
    assertThat(fixture.ready(restore)).endsWith("for an hour");
  }

  @Test
  @Tag("full")
  void failedRetentionDoesNotStopTheBackups() {
    BackupFixture fixture = withRecords();
    ObjectKey schedule = fixture.schedule();
    cluster.await(() -> !fixture.status(schedule, "activeJob").isEmpty());
    fixture.store.setOutage(Optional.of(FailureReason.STORE_ACCESS_DENIED));
    fixture.awaitReason(schedule, "RetentionFailed");
    fixture.store.setOutage(Optional.empty());

    fixture.awaitReason(schedule, "Scheduled");
    assertThat(fixture.store.complete()).hasSize(2);
  }

  @Test
  @Tag("full")
  void scheduleIsOverdueWhileItsBackupWaits() {
    BackupFixture fixture = withRecords();
    cluster.edit(spec -> spec.hibernated(true));
    ObjectKey schedule = fixture.schedule();
    cluster.advance(HOURS);

    assertThat(fixture.ready(schedule)).startsWith("BackupOverdue").contains("hibernated");
    assertThat(fixture.objects.list(BackupKind.BACKUP.kind())).hasSize(1);
  }

  @Test
  @Tag("full")
  void rejectedBackupIsExplainedInTheScheduleStatus() {
    BackupFixture fixture = withRecords();
    cluster
        .env()
        .kubernetes()
        .api()
        .add(
            (_, key) ->
                Optional.of(ApiFault.forbidden())
                    .filter(_ -> key.kind().equals(BackupKind.BACKUP.kind())));

    fixture.awaitReason(fixture.schedule(), "Forbidden");
  }

  @Test
  @Tag("full")
  void resourceWithoutItsStatusRunsAgainOnlyByForce() {
    BackupFixture fixture = withRecords();
    ObjectKey backup = fixture.backup("one");
    fixture.await(backup, BackupPhase.COMPLETED);
    fixture.objects.updateStatus(
        StoreWriter.USER, backup, WriteCondition.ANY, new ObjectStatus.Fields(JsonObject.EMPTY));
    cluster.advance(HOURS);

    assertThat(fixture.ready(backup)).startsWith("AlreadyAccepted");
    assertThat(fixture.store.complete()).hasSize(1);
    fixture.force(backup);
    fixture.await(backup, BackupPhase.COMPLETED);
  }

  @Test
  @Tag("full")
  void keepRestoresOnlyTheMissingRecords() {
    BackupFixture fixture = withBackup();
    fixture.write("key-1", "newer");
    ObjectKey restore =
        fixture.create(
            BackupKind.RESTORE,
            "one",
            "\"existingRecords\":\"Keep\",\"source\":" + BackupFixture.DESTINATION);

    fixture.awaitReason(restore, "Restored: Restored 39 records");
    assertThat(fixture.read("key-1")).contains("newer");
  }

  @Test
  @Tag("full")
  void recordThatAClientWritesDuringARestoreFailsIt() {
    BackupFixture fixture = withBackup();
    ObjectKey restore = fixture.restoreNewest("one");
    fixture.await(restore, BackupPhase.RUNNING);
    fixture.write("key-1", "early");

    fixture.awaitReason(restore, "NamespaceNotEmpty: Clients wrote");
    assertThat(fixture.ready(restore)).contains("39 records written, 1 already existed");
  }

  @Test
  @Tag("full")
  void restoreDoesNotContinueInARecreatedCluster() {
    BackupFixture fixture = withBackup();
    ObjectKey restore = fixture.restoreNewest("one");
    fixture.await(restore, BackupPhase.RUNNING);
    cluster.env().user().deleteCluster();
    cluster.await(cluster.env().user()::isGone);
    cluster.edit(_ -> {}).awaitPhase(ClusterPhase.COMPLETED);
    cluster.advance(Duration.ofMinutes(2));
    assertThat(fixture.ready(restore)).startsWith("ClusterDeleted");
    assertThat(fixture.read("key-1")).isEmpty();

    fixture.force(restore);
    fixture.await(restore, BackupPhase.COMPLETED);
  }

  @Test
  @Tag("full")
  void retryAfterARefusedJobChecksForRecordsAgain() {
    BackupFixture fixture = withBackup();
    ObjectKey restore = fixture.restoreNewest("one");
    fixture.awaitReason(restore, "BackupFound");
    cluster
        .env()
        .kubernetes()
        .api()
        .add(
            (verb, key) ->
                Optional.of(ApiFault.forbidden())
                    .filter(
                        _ ->
                            key.kind().equals(Kinds.JOB) && verb == FaultInjectingApi.Verb.CREATE));
    fixture.awaitReason(restore, "RetryPending");
    fixture.write("key-1", "from a client");

    fixture.awaitReason(restore, "NamespaceNotEmpty");
  }

  @Test
  @Tag("full")
  void restoreIsRepeatedIfANodeRestartsAlthoughTheCountMatches() {
    BackupFixture fixture = withRecords();
    fixture.addBackup(OLD, "none");
    ObjectKey restore =
        fixture.create(
            BackupKind.RESTORE,
            "one",
            "\"existingRecords\":\"Overwrite\",\"source\":" + BackupFixture.DESTINATION);
    cluster.await(() -> fixture.ready(restore).contains("step restore"));
    cluster.await(
        () ->
            fixture.objects.list(Kinds.JOB_POD).stream()
                .anyMatch(pod -> fixture.status(pod.key(), "phase").equals("Succeeded")));
    cluster.env().kubernetes().crash(cluster.env().user().pods().getLast().key());
    fixture.await(restore, BackupPhase.COMPLETED);

    assertThat(fixture.status(restore, "attempts")).isEqualTo("3");
  }

  @Test
  @Tag("full")
  void emptyBackupsDisplaceNoOtherBackup() {
    BackupFixture fixture = withBackup();
    fixture.addBackup(OLD, "hourly");
    fixture.schedule();
    cluster.advance(Duration.ofMinutes(130));
    assertThat(fixture.store.complete()).hasSize(3);

    fixture.write("key-1", "first record after the loss");
    cluster.advance(Duration.ofHours(1));
    assertThat(fixture.store.complete()).hasSize(4).startsWith(OLD);
  }

  @Test
  @Tag("full")
  void jobThatCannotBeDeletedDoesNotStopTheSchedule() {
    BackupFixture fixture = withRecords();
    fixture.schedule();
    cluster.await(() -> !fixture.objects.list(Kinds.JOB_POD).isEmpty());
    fixture.patch(
        fixture.objects.list(Kinds.JOB).iterator().next().key(),
        "{\"metadata\":{\"finalizers\":[\"foregroundDeletion\"]}}");
    fixture.store.setOutage(Optional.of(FailureReason.STORE_UNAVAILABLE));
    cluster.advance(Duration.ofMinutes(1));
    fixture.store.setOutage(Optional.empty());
    cluster.advance(Duration.ofMinutes(65));

    assertThat(fixture.store.complete()).singleElement().asString().contains("hourly-202601010200");
  }
}
