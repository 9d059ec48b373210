package io.acko.adapters.simulation.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.kubernetes.ApiFault;
import io.acko.adapters.simulation.kubernetes.FaultInjectingApi;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.spec.BackupKind;
import io.acko.domain.status.BackupPhase;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Backups, restores and schedules against the simulated cluster, one behaviour at a time. */
class BackupScenarioTest {

  private static final Duration HOURS = Duration.ofHours(5);
  private static final String OLD = "20200101T000000Z-old-1";

  private static BackupFixture withRecords() {
    return BackupFixture.withRecords(UnaryOperator.identity());
  }

  private static BackupFixture withBackup() {
    return BackupFixture.withBackup(UnaryOperator.identity());
  }

  @Test
  void restoresABackupByNameIntoARecreatedCluster() {
    BackupFixture world = withRecords();
    ObjectKey backup = world.backup("one");
    ObjectKey restore = world.create(BackupKind.RESTORE, "back", "\"backupName\":\"one\"");
    world.await(backup, BackupPhase.COMPLETED);
    world.await(restore, BackupPhase.FAILED);
    assertThat(world.status(backup, "backup", "records")).isEqualTo("40");

    world.env.user().deleteCluster();
    world.await(world.env.user()::isGone);
    world.deleteAll(Kinds.PVC);
    world.force(restore);
    world.awaitReason(restore, "ClusterNotFound");
    world.createCluster();
    world.await(restore, BackupPhase.COMPLETED);

    assertThat(world.ready(restore)).contains("40 records written");
    assertThat(world.read("key-7")).contains("key-7");
    assertThat(world.violations).isEmpty();
  }

  @Test
  void wrongCredentialsAreReportedOnceAndRetriedOnlyByForce() {
    BackupFixture world = withRecords();
    world.store.setOutage(Optional.of(FailureReason.STORE_ACCESS_DENIED));
    ObjectKey backup = world.backup("one");
    world.await(backup, BackupPhase.FAILED);
    world.engine.run(Duration.ofMinutes(1));
    world.killOperator();

    assertThat(world.changesWithin(HOURS)).isZero();
    assertThat(world.warnings(backup)).containsExactly("StoreAccessDenied");
    assertThat(world.ready(backup)).contains("kubectl annotate aerospikebackup one -n default");
    assertThat(world.objects.list(Kinds.JOB_POD)).as("kept for its log").hasSize(1);

    world.store.setOutage(Optional.empty());
    world.force(backup);
    world.await(backup, BackupPhase.COMPLETED);
    assertThat(world.status(backup, "attempts")).isEqualTo("2");
    assertThat(world.objects.get(backup).orElseThrow().annotation("acko.io/force-reconcile"))
        .isEmpty();
    world.engine.run(Duration.ofMinutes(1));
    assertThat(world.changesWithin(HOURS)).isZero();
  }

  @Test
  void unreachableStoreFailsABackupAfterTenAttempts() {
    BackupFixture world = withRecords();
    world.store.setOutage(Optional.of(FailureReason.STORE_UNAVAILABLE));
    ObjectKey backup = world.backup("one");
    Instant start = world.engine.now();
    world.await(backup, BackupPhase.FAILED);

    assertThat(world.status(backup, "attempts")).isEqualTo("10");
    assertThat(Duration.between(start, world.engine.now())).isGreaterThan(Duration.ofMinutes(8));
    assertThat(world.warnings(backup))
        .containsExactlyInAnyOrder("AttemptFailed", "StoreUnavailable");
  }

  @Test
  void runningRetryStillNamesTheLastFailure() {
    BackupFixture world = withRecords();
    world.store.setOutage(Optional.of(FailureReason.STORE_UNAVAILABLE));
    ObjectKey backup = world.backup("one");
    world.awaitReason(backup, "RetryPending");
    String cause = world.ready(backup).replaceAll("^RetryPending: |\\. Failure 1 .*", "");
    world.store.setOutage(Optional.empty());

    for (String state : new String[] {"WaitingForJob", "JobRunning: Started", "JobRunning: Job"}) {
      world.awaitReason(backup, state);
      assertThat(world.ready(backup)).contains("The last attempt failed: " + cause);
    }
  }

  @Test
  void invalidSpecFailsWithoutAJob() {
    BackupFixture world = withBackup();
    ObjectKey backup = world.create(BackupKind.BACKUP, "one", "\"destination\":{}");
    world.await(backup, BackupPhase.FAILED);

    assertThat(world.ready(backup))
        .startsWith("InvalidSpec: spec.destination")
        .contains("create a new AerospikeBackup")
        .doesNotContain("force-reconcile");
    assertThat(world.objects.list(Kinds.JOB)).isEmpty();
  }

  @Test
  void rejectedJobIsExplainedInTheStatus() {
    BackupFixture world = withRecords();
    world
        .env
        .kubernetes()
        .api()
        .add(
            (_, key) ->
                Optional.of(ApiFault.forbidden()).filter(_ -> key.kind().equals(Kinds.JOB)));

    world.awaitReason(world.backup("one"), "Forbidden");
  }

  @Test
  void specChangeRestartsTheAttemptWithoutAFailure() {
    BackupFixture world = withRecords();
    ObjectKey backup = world.backup("one");
    world.await(backup, BackupPhase.RUNNING);
    world.patch(backup, "{\"spec\":{\"job\":{\"parallel\":4}}}");
    world.await(backup, BackupPhase.COMPLETED);

    assertThat(world.status(backup, "attempts")).isEqualTo("2");
    assertThat(world.warnings(backup)).isEmpty();
    assertThat(world.violations).isEmpty();
  }

  @Test
  void backupWaitsWhileAServerIsDown() {
    BackupFixture world = withRecords();
    ObjectKey pod = world.env.user().pods().getLast().key();
    world.env.kubernetes().failNodeOf(pod, Duration.ofMinutes(4));
    world.env.aerospike().kill(pod);
    world.engine.run(Duration.ofSeconds(10));
    ObjectKey backup = world.backup("one");
    world.awaitReason(backup, "WaitingForCluster");
    world.await(backup, BackupPhase.COMPLETED);
    world.checkStore();

    assertThat(world.status(backup, "attempts")).isEqualTo("1");
    assertThat(world.violations).isEmpty();
  }

  @Test
  void restoreNeedsOverwriteForANamespaceWithRecords() {
    BackupFixture world = withBackup();
    world.write("key-1", "newer");
    ObjectKey restore = world.restoreNewest("one");
    world.await(restore, BackupPhase.FAILED);
    assertThat(world.ready(restore))
        .startsWith("NamespaceNotEmpty: Namespace test already has 1 records");
    assertThat(world.read("key-2")).isEmpty();

    world.patch(restore, "{\"spec\":{\"overwrite\":true}}");
    world.await(restore, BackupPhase.COMPLETED);
    assertThat(world.read("key-1")).contains("key-1");
  }

  @Test
  void restoreFailsIfTheClusterLacksANamespace() {
    BackupFixture world = withBackup();
    world.store.directories().get(OLD).records().put("other", new TreeMap<>());

    world.awaitReason(world.restoreNewest("one"), "NamespaceNotFound");
    assertThat(world.read("key-2")).isEmpty();
  }

  @Test
  void restoreFailsIfTheBackupDoesNotFit() {
    BackupFixture world = withBackup();
    world.store.setRecordBytes(1L << 30);

    world.awaitReason(world.restoreNewest("one"), "NamespaceTooSmall");
    assertThat(world.read("key-2")).isEmpty();
  }

  @Test
  void emptyStoreIsAnErrorUnlessTheSpecAllowsIt() {
    BackupFixture world = withRecords();
    ObjectKey restore = world.restoreNewest("one");
    world.awaitReason(restore, "BackupNotFound");

    world.patch(restore, "{\"spec\":{\"allowNoBackup\":true}}");
    world.await(restore, BackupPhase.COMPLETED);
    assertThat(world.ready(restore)).startsWith("NoBackupFound");
  }

  @Test
  void bootstrapRestoreOutlastsALongOutageOfTheStore() {
    BackupFixture world = withBackup();
    world.store.setOutage(Optional.of(FailureReason.STORE_UNAVAILABLE));
    ObjectKey restore = world.restoreNewest("one");
    world.patch(restore, "{\"metadata\":{\"labels\":{\"acko.io/cluster-uid\":\"any\"}}}");
    world.await(restore, BackupPhase.FAILED);
    world.store.setOutage(Optional.empty());

    world.awaitReason(restore, "Restored");
  }

  @Test
  void backupThatVanishedBeforeTheFirstWriteLeavesNoPartialRestore() {
    BackupFixture world = withBackup();

    ObjectKey restore = world.restoreNewest("one");
    world.await(restore, BackupPhase.RUNNING);
    world.store.directories().pollLastEntry();
    world.await(restore, BackupPhase.FAILED);
    assertThat(world.status(restore, "clusterUID")).isEmpty();

    world.await(world.backup("one"), BackupPhase.COMPLETED);
  }

  @Test
  void partlyRestoredClusterIsNotBackedUp() {
    BackupFixture world = withBackup();
    ObjectKey restore = world.restoreNewest("one");
    world.await(() -> world.read(BackupFixture.KEYS.getFirst()).isPresent());
    world.store.setOutage(Optional.of(FailureReason.STORE_ACCESS_DENIED));
    world.await(restore, BackupPhase.FAILED);
    world.store.setOutage(Optional.empty());
    ObjectKey backup = world.backup("one");
    world.engine.run(Duration.ofMinutes(10));
    assertThat(world.ready(backup)).startsWith("WaitingForRestore");

    world.force(restore);
    world.await(backup, BackupPhase.COMPLETED);
    assertThat(world.ready(restore)).contains("20 records written, 20 already existed");
    assertThat(world.status(backup, "backup", "records")).isEqualTo("40");
  }

  @Test
  void secondOfTwoRestoresFindsTheNamespaceFilled() {
    BackupFixture world = withBackup();
    ObjectKey first = world.restoreNewest("a");
    ObjectKey second = world.restoreNewest("b");

    world.awaitReason(second, "NamespaceNotEmpty");
    world.awaitReason(first, "Restored");
  }

  @Test
  void scheduleKeepsItsNewestBackupsAndNoOthers() {
    BackupFixture world = withRecords();
    world.addBackup(OLD, "owner.default.another");
    ObjectKey schedule = world.schedule();
    world.engine.run(Duration.ofMinutes(4 * 60 + 30));

    assertThat(world.objects.list(BackupKind.BACKUP.kind()))
        .extracting(one -> one.key().name())
        .containsExactly("hourly-202601010300", "hourly-202601010400");
    assertThat(world.store.complete()).hasSize(3).startsWith(OLD);
    assertThat(world.ready(schedule))
        .isEqualTo("Scheduled: The next backup is at 2026-01-01T05:00:00Z");
    assertThat(world.changesWithin(Duration.ofMinutes(20))).isZero();

    world.delete(schedule);
    world.env.user().deleteCluster();
    world.engine.run(HOURS);
    assertThat(world.store.complete()).hasSize(3);
    assertThat(world.objects.list(BackupKind.BACKUP.kind())).hasSize(2);
    assertThat(world.violations).isEmpty();
  }

  @Test
  void resumedScheduleMakesUpOnlyForTheLastMissedBackup() {
    BackupFixture world = withRecords();
    ObjectKey schedule = world.schedule();
    world.patch(schedule, "{\"spec\":{\"suspend\":true}}");
    world.engine.run(HOURS);
    assertThat(world.ready(schedule)).startsWith("Suspended");

    world.patch(schedule, "{\"spec\":{\"suspend\":false}}");
    world.engine.run(Duration.ofMinutes(10));
    assertThat(world.objects.list(BackupKind.BACKUP.kind()))
        .extracting(one -> one.key().name())
        .containsExactly("hourly-202601010500");
  }

  @Test
  void failingScheduleKeepsThreeFailuresAndEveryBackup() {
    BackupFixture world = withRecords();
    IntStream.rangeClosed(1, 3)
        .forEach(
            day -> world.addBackup("2020010" + day + "T000000Z-hourly-1", "owner.default.hourly"));
    world.store.setOutage(Optional.of(FailureReason.STORE_ACCESS_DENIED));
    ObjectKey schedule = world.schedule();
    world.engine.run(HOURS.plusMinutes(10));

    assertThat(world.ready(schedule))
        .startsWith("BackupFailed: AerospikeBackup hourly-202601010500 is Failed");
    assertThat(world.objects.list(BackupKind.BACKUP.kind())).hasSize(3);
    assertThat(world.store.complete()).hasSize(3);
  }

  @Test
  void retentionKeepsABackupThatARestoreStillNeeds() {
    BackupFixture world = withRecords();
    world.addBackup(OLD, "owner.default.hourly");
    world.awaitReason(world.restoreNewest("one"), "NamespaceNotEmpty");
    world.schedule();
    world.engine.run(HOURS.plusMinutes(10));

    assertThat(world.store.complete()).hasSize(3).startsWith(OLD);
  }

  @Test
  void failedRetentionDoesNotStopTheBackups() {
    BackupFixture world = withRecords();
    ObjectKey schedule = world.schedule();
    world.await(() -> !world.status(schedule, "activeJob").isEmpty());
    world.store.setOutage(Optional.of(FailureReason.STORE_ACCESS_DENIED));
    world.awaitReason(schedule, "RetentionFailed");
    world.store.setOutage(Optional.empty());

    world.awaitReason(schedule, "Scheduled");
    assertThat(world.store.complete()).hasSize(2);
  }

  @Test
  void scheduleIsOverdueWhileItsBackupWaits() {
    BackupFixture world = withRecords();
    world.env.user().spec().hibernated(true);
    world.env.user().applySpec();
    ObjectKey schedule = world.schedule();
    world.engine.run(HOURS);

    assertThat(world.ready(schedule)).startsWith("BackupOverdue").contains("hibernated");
    assertThat(world.objects.list(BackupKind.BACKUP.kind())).hasSize(1);
  }

  @Test
  void rejectedBackupIsExplainedInTheScheduleStatus() {
    BackupFixture world = withRecords();
    world
        .env
        .kubernetes()
        .api()
        .add(
            (_, key) ->
                Optional.of(ApiFault.forbidden())
                    .filter(_ -> key.kind().equals(BackupKind.BACKUP.kind())));

    world.awaitReason(world.schedule(), "Forbidden");
  }

  @Test
  void scheduledBackupsCopiedWithoutStatusDoNotRunAgain() {
    BackupFixture world = withRecords();
    List<ObjectKey> copies =
        Stream.of("01", "02", "03")
            .map(day -> world.backup("hourly-202501" + day + "0000"))
            .toList();
    copies.forEach(
        copy ->
            world.patch(
                copy, "{\"metadata\":{\"labels\":{\"acko.io/backup-schedule\":\"hourly\"}}}"));
    world.await(copies.getLast(), BackupPhase.COMPLETED);
    world.engine.run(Duration.ofMinutes(2));

    assertThat(world.ready(copies.getFirst())).startsWith("BackupSuperseded");
    assertThat(world.store.complete()).hasSize(1);
    world.force(copies.getFirst());
    world.await(copies.getFirst(), BackupPhase.COMPLETED);
  }

  @Test
  void restoreDoesNotContinueInARecreatedCluster() {
    BackupFixture world = withBackup();
    ObjectKey restore = world.restoreNewest("one");
    world.await(restore, BackupPhase.RUNNING);
    world.env.user().deleteCluster();
    world.await(world.env.user()::isGone);
    world.createCluster();
    world.engine.run(Duration.ofMinutes(2));
    assertThat(world.ready(restore)).startsWith("ClusterDeleted");
    assertThat(world.read("key-1")).isEmpty();

    world.force(restore);
    world.await(restore, BackupPhase.COMPLETED);
  }

  @Test
  void retryAfterARefusedJobChecksForRecordsAgain() {
    BackupFixture world = withBackup();
    ObjectKey restore = world.restoreNewest("one");
    world.awaitReason(restore, "BackupFound");
    world
        .env
        .kubernetes()
        .api()
        .add(
            (verb, key) ->
                Optional.of(ApiFault.forbidden())
                    .filter(
                        _ ->
                            key.kind().equals(Kinds.JOB) && verb == FaultInjectingApi.Verb.CREATE));
    world.awaitReason(restore, "RetryPending");
    world.write("key-1", "from a client");

    world.awaitReason(restore, "NamespaceNotEmpty");
  }

  @Test
  void restoreIsRepeatedIfANodeRestartsAlthoughTheCountMatches() {
    BackupFixture world = withRecords();
    world.addBackup(OLD, "owner.none");
    ObjectKey restore =
        world.create(
            BackupKind.RESTORE,
            "one",
            "\"overwrite\":true,\"source\":" + BackupFixture.DESTINATION);
    world.await(() -> world.ready(restore).contains("step restore"));
    world.await(
        () ->
            world.objects.list(Kinds.JOB_POD).stream()
                .anyMatch(pod -> world.status(pod.key(), "phase").equals("Succeeded")));
    world.env.kubernetes().crash(world.env.user().pods().getLast().key());
    world.await(restore, BackupPhase.COMPLETED);

    assertThat(world.status(restore, "attempts")).isEqualTo("3");
  }

  @Test
  void emptyBackupsDisplaceNoOtherBackup() {
    BackupFixture world = withBackup();
    world.addBackup(OLD, "owner.default.hourly");
    world.schedule();
    world.engine.run(Duration.ofMinutes(130));
    assertThat(world.store.complete()).hasSize(3);

    world.write("key-1", "first record after the loss");
    world.engine.run(Duration.ofHours(1));
    assertThat(world.store.complete()).hasSize(2).startsWith(OLD);
  }

  @Test
  void jobThatCannotBeDeletedDoesNotStopTheSchedule() {
    BackupFixture world = withRecords();
    world.schedule();
    world.await(() -> !world.objects.list(Kinds.JOB_POD).isEmpty());
    world.patch(
        world.objects.list(Kinds.JOB).iterator().next().key(),
        "{\"metadata\":{\"finalizers\":[\"foregroundDeletion\"]}}");
    world.store.setOutage(Optional.of(FailureReason.STORE_UNAVAILABLE));
    world.engine.run(Duration.ofMinutes(1));
    world.store.setOutage(Optional.empty());
    world.engine.run(Duration.ofMinutes(65));

    assertThat(world.store.complete()).singleElement().asString().contains("hourly-202601010200");
  }
}
