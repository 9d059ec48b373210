package io.acko.domain.backup;

import static io.acko.domain.backup.ScheduledStore.CHECKSUMS;
import static io.acko.domain.backup.ScheduledStore.CLUSTER;
import static io.acko.domain.backup.ScheduledStore.FOREIGN;
import static io.acko.domain.backup.ScheduledStore.SCHEDULE;
import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.backup.ScheduledStore.Damage;
import io.acko.domain.backup.job.JobResult;
import io.acko.domain.backup.job.JobTask;
import io.acko.domain.backup.job.StoreDecisions;
import io.acko.domain.backup.store.StoreContents;
import io.acko.domain.backup.store.StoreLayout;
import io.acko.domain.backup.store.StoreOperation;
import io.acko.domain.spec.BackupId;
import io.acko.domain.status.BackupState;
import io.acko.domain.status.RecordCounts;
import io.acko.domain.status.UnconfirmedBackup;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class StoreDecisionsTest {
  private static final Duration A_YEAR = Duration.ofDays(365);

  private final ScheduledStore store = new ScheduledStore();

  /** Takes backups, with the retention after each. */
  private List<BackupId> schedule(int maxCount, long... records) {
    List<BackupId> ids = new ArrayList<>();
    for (long count : records) {
      ids.add(store.backUp(count));
      store.retain(maxCount);
    }
    return ids;
  }

  @ParameterizedTest
  @EnumSource
  void emptyBackupDoesNotReplaceAnUnreadableOne(Damage damage) {
    BackupId full = store.backUp(1000);
    store.damage(full, damage);

    List<BackupId> empty = schedule(1, 0, 0);

    assertThat(store.state(empty.getLast())).isEqualTo(BackupState.PREVIOUS_UNREADABLE);
    assertThat(store.found()).isEqualTo("BackupDamaged");
    assertThat(store.backups()).hasSize(3);

    store.confirm(empty.getLast());
    BackupId next = schedule(1, 0).getFirst();
    assertThat(store.found()).isEqualTo(next.text());
    assertThat(store.backups()).containsExactly(full, next);
  }

  @ParameterizedTest
  @EnumSource
  void dropDoesNotEndWhenTheBackupBeforeItBecomesUnreadable(Damage damage) {
    BackupId full = store.backUp(1000);
    store.backUp(0);
    store.damage(full, damage);

    assertThat(store.state(store.backUp(0))).isEqualTo(BackupState.PREVIOUS_UNREADABLE);
    assertThat(store.found()).isEqualTo("BackupDamaged");
  }

  @ParameterizedTest
  @CsvSource({"0,0", "500,0"})
  void dropDoesNotEndWhenTheBackupBeforeItIsDeleted(long first, long second) {
    store.backUp(CLUSTER, "manual", Duration.ZERO, 5000);
    BackupId full = store.backUp(1000);
    store.confirm(full);
    store.backUp(first);
    store.backUp(second);
    store.contents = store.contents.after(List.of(new StoreOperation.RemoveDirectory(full)));

    BackupId next = schedule(1, first).getFirst();

    assertThat(store.state(next)).isEqualTo(BackupState.PREVIOUS_UNREADABLE);
    assertThat(store.backups()).hasSize(4);
  }

  @Test
  void olderBackupDoesNotStandInForTheUnreadableOneBeforeADrop() {
    List<BackupId> ids = schedule(3, 700, 1000, 400);
    store.damage(ids.get(1), Damage.TRUNCATED);

    assertThat(store.state(store.backUp(500))).isEqualTo(BackupState.PREVIOUS_UNREADABLE);
  }

  @Test
  void dropRecoversBesideAnOlderDamagedBackup() {
    List<BackupId> ids = schedule(3, 1000, 1000, 0);
    store.damage(ids.getFirst(), Damage.TRUNCATED);

    assertThat(store.state(store.backUp(1000))).isEqualTo(BackupState.GOOD);
    assertThat(store.state(ids.get(1))).isEqualTo(BackupState.KEPT);
  }

  @Test
  void appendedLineBreakIsNotDamage() {
    BackupId full = store.backUp(1000);
    store.edit(full, text -> text + "\n");

    assertThat(store.state(store.backUp(0))).isEqualTo(BackupState.RECORDS_DROPPED);
    assertThat(store.found()).isEqualTo(full.text());
  }

  @ParameterizedTest
  @EnumSource
  void unreadableManifestOfAnotherClusterBlocksNothing(Damage damage) {
    BackupId own = store.backUp(1000);
    store.damage(store.backUp(FOREIGN, SCHEDULE, Duration.ZERO, 5), damage);

    assertThat(store.found()).isEqualTo(own.text());
    assertThat(store.state(store.backUp(1000))).isEqualTo(BackupState.GOOD);
  }

  @Test
  void unreadableBackupOfAnUnknownClusterMayBeTheNewest() {
    store.backUp(1000);
    BackupId unknown = store.backUp(FOREIGN, SCHEDULE, Duration.ZERO, 5);
    store.damage(unknown, Damage.TRUNCATED);
    store.deleteFile(unknown, StoreLayout.ownerFile(FOREIGN, SCHEDULE));

    assertThat(store.found()).isEqualTo("BackupDamaged");
  }

  @Test
  void backupOfAnotherClusterIsFoundOnlyByItsId() {
    store.attempt(CLUSTER, SCHEDULE, Duration.ZERO);
    assertThat(store.find()).isEqualTo(new JobResult.NoBackup());

    BackupId foreign = store.backUp(FOREIGN, SCHEDULE, Duration.ZERO, 5);

    assertThat(store.found()).isEqualTo("BackupNotFound");
    assertThat(store.decisions().find(new JobTask.Find(Optional.of(foreign))))
        .isInstanceOf(JobResult.Found.class);
  }

  @Test
  void backupDatedInTheFutureIsComparedButNotRestored() {
    store.backUp(CLUSTER, SCHEDULE, A_YEAR, 1000);
    BackupId empty = store.backUp(0);

    assertThat(store.state(empty)).isEqualTo(BackupState.RECORDS_DROPPED);
    assertThat(store.found()).isEqualTo("BackupNotFound");

    store.confirm(empty);
    assertThat(store.state(store.backUp(0))).isEqualTo(BackupState.GOOD);
    assertThat(((JobResult.Found) store.find()).backup().warnings())
        .singleElement()
        .asString()
        .contains("dated in the future");
  }

  @Test
  void gradualLossStopsRetention() {
    List<BackupId> ids = schedule(2, 1000, 700, 490, 343, 240);

    assertThat(store.backups()).isEqualTo(ids);
    assertThat(store.found()).isEqualTo(ids.get(1).text());
    assertThat(store.retain(2).unconfirmed())
        .contains(
            new UnconfirmedBackup(ids.getLast(), BackupState.RECORDS_DROPPED, counts(240, 1000)));
  }

  private static List<RecordCounts> counts(long records, long earlier) {
    return List.of(new RecordCounts("test", records, earlier, earlier - records));
  }

  @Test
  void recoveredDipKeepsOneBackupUntilALaterOneIsConfirmed() {
    List<BackupId> ids = schedule(2, 10_000, 10_000, 4000, 10_000, 10_000, 10_000, 10_000);

    assertThat(store.backups()).containsExactly(ids.get(1), ids.get(5), ids.get(6));
    assertThat(store.retain(2))
        .isEqualTo(
            new JobResult.Listed(2, ids.subList(5, 7), Optional.empty(), List.of(ids.get(1))));

    assertThat(store.confirm(ids.get(5)).kept()).isEmpty();
    store.retain(2);
    assertThat(store.backups()).isEqualTo(ids.subList(5, 7));
  }

  @ParameterizedTest
  @CsvSource({
    "33,670,GOOD",
    "33,669,RECORDS_DROPPED",
    "0,999,RECORDS_DROPPED",
    "60,400,GOOD",
    "100,0,GOOD"
  })
  void scheduleSetsTheToleratedDrop(int percent, long records, BackupState state) {
    store.maxDropPercent = percent;
    store.backUp(1000);

    assertThat(store.state(store.backUp(records))).isEqualTo(state);
  }

  @Test
  void cacheMayBecomeEmpty() {
    store.caches = List.of("test");
    store.backUp(1000);

    assertThat(store.state(store.backUp(0))).isEqualTo(BackupState.GOOD);
  }

  @ParameterizedTest
  @EnumSource(names = {"NEW_CLUSTER", "LOSS_REPORTED"})
  void recordsThatReturnAfterALossNeedAConfirmation(BackupState cause) {
    BackupId good = store.backUp(1000);
    if (cause == BackupState.NEW_CLUSTER) {
      store.recreateCluster();
    } else {
      store.reportLoss();
    }
    List<BackupId> ids = schedule(1, 1, 1000, 1000);

    assertThat(store.found()).isEqualTo(good.text());
    assertThat(store.backups()).hasSize(4);
    assertThat(store.confirm(good).unconfirmed())
        .contains(new UnconfirmedBackup(ids.getLast(), cause, counts(1000, 1000)));
    assertThat(store.confirm(ids.get(1)).complete())
        .containsExactly(ids.get(0), good, ids.get(1), ids.get(2));

    store.retain(1);
    assertThat(store.found()).isEqualTo(ids.getLast().text());
  }

  @Test
  void confirmationDoesNotCoverALaterDrop() {
    List<BackupId> ids = schedule(1, 1000, 500, 400, 300);

    assertThat(store.confirm(ids.get(1)).unconfirmed())
        .contains(
            new UnconfirmedBackup(ids.getLast(), BackupState.RECORDS_DROPPED, counts(300, 500)));
    assertThat(store.found()).isEqualTo(ids.get(2).text());
  }

  @ParameterizedTest
  @CsvSource({"0,NEW_CLUSTER", "1,GOOD"})
  void newClusterContinuesTheLineOnlyFromTheLastGoodBackup(int restored, BackupState state) {
    List<BackupId> good = schedule(2, 1000, 1000);
    store.recreateCluster();
    store.restore(good.get(restored));

    assertThat(store.state(store.backUp(1000))).isEqualTo(state);
  }

  @Test
  void lastBackupBeforeALossStaysAfterAnOlderOneIsRestored() {
    List<BackupId> before = schedule(1, 1000, 500);
    store.reportLoss();
    store.restore(before.getFirst());

    List<BackupId> after = schedule(1, 1000, 1000);

    assertThat(store.backups()).containsExactly(before.getLast(), after.getLast());
  }

  @Test
  void confirmedBackupIsNotReplacedByOneThatContinuesAnOlderOne() {
    BackupId old = store.backUp(1000);
    store.recreateCluster();
    BackupId skipped = store.backUp(1000);
    store.restore(old);
    BackupId restored = store.backUp(1000);

    assertThat(List.of(store.confirm(skipped), store.confirm(skipped)))
        .containsOnly(
            new JobResult.Listed(
                2,
                List.of(old, skipped),
                Optional.of(
                    new UnconfirmedBackup(restored, BackupState.DIVERGED, counts(1000, 1000))),
                List.of()));
    assertThat(store.state(store.backUp(1000))).isEqualTo(BackupState.DIVERGED);

    store.confirm(restored);
    assertThat(store.state(store.backUp(1000))).isEqualTo(BackupState.GOOD);
  }

  @Test
  void deletionSkipsWhatMustStay() {
    BackupId manual = store.backUp(CLUSTER, "uid-1", Duration.ZERO, 1000);
    List<BackupId> ids = schedule(3, 1000, 1000, 1000);

    assertThat(store.delete(List.of(manual, ids.getFirst(), ids.getLast())))
        .isEqualTo(new JobResult.Deleted(List.of(manual, ids.getLast())));

    BackupId empty = store.backUp(0);
    store.delete(List.of(ids.get(1)));
    assertThat(store.backups()).containsExactly(manual, ids.get(1), ids.get(2), empty);
  }

  @Test
  void interruptedDeletionLeavesNoDamageAndCanBeRepeated() {
    List<BackupId> ids = schedule(2, 1000, 1000);
    StoreContents before = store.contents;
    List<StoreOperation> operations =
        store.decisions().delete(new JobTask.Delete(SCHEDULE, ids.subList(0, 1))).operations();

    for (int done = 0; done <= operations.size(); done++) {
      store.contents = before.after(operations.subList(0, done));
      assertThat(store.backups()).allMatch(id -> store.state(id) == BackupState.GOOD);
      assertThat(store.delete(ids.subList(0, 1))).isEqualTo(new JobResult.Deleted(List.of()));
      assertThat(store.contents.directories()).containsExactly(ids.getLast());
    }
  }

  @Test
  void attemptRemovesOnlyEarlierFailedAttemptsOfItsOwner() {
    BackupId later = store.attempt(CLUSTER, SCHEDULE, A_YEAR);
    BackupId weekly = store.attempt(CLUSTER, "weekly", Duration.ZERO);
    BackupId foreign = store.attempt(FOREIGN, SCHEDULE, Duration.ZERO);
    store.attempt(CLUSTER, SCHEDULE, Duration.ZERO);

    BackupId next = store.attempt(CLUSTER, SCHEDULE, Duration.ZERO);

    assertThat(store.contents.directories()).containsExactly(weekly, foreign, next, later);
  }

  @Test
  void missingFileLeavesNoManifest() {
    BackupId id = store.attempt(CLUSTER, SCHEDULE, Duration.ZERO);

    StoreDecisions.Decision decision =
        store.decisions().complete(store.task(), id, ScheduledStore.data(1, Map.of("a", "aa")));

    assertThat(decision.operations()).isEmpty();
    assertThat(decision.result().toString()).contains("has 1 of the 2 files");
  }

  @Test
  void verificationNamesTheFileThatDiffers() {
    BackupId id = store.backUp(1000);
    StoreDecisions decisions = store.decisions();

    assertThat(decisions.verify(id, CHECKSUMS)).isEmpty();
    assertThat(decisions.verify(id, Map.of("test/0.asb", "aa")).toString())
        .contains("test/1.asb is missing");
    assertThat(decisions.verify(id, Map.of("test/0.asb", "aa", "test/1.asb", "xx")).toString())
        .contains("test/1.asb does not match its checksum");
    assertThat(decisions.verify(id, Map.of("other/0.asb", "aa")).toString())
        .contains("other/0.asb is not in the manifest");
  }

  @Test
  void describesALongHistoryInPages() {
    List<String> newestFirst = new ArrayList<>();
    for (int i = 0; i < 25; i++) {
      newestFirst.addFirst(store.backUp(CLUSTER, "n".repeat(63), Duration.ZERO, 7).text());
    }

    JobResult.Described first = describe(Optional.empty());
    JobResult.Described rest =
        describe(Optional.of(new BackupId(first.rows().getLast().getFirst())));

    assertThat(first.count()).isEqualTo(25);
    assertThat(first.rows().getFirst())
        .containsExactly(newestFirst.getFirst(), "shop/demo", "Good", "first", "test:7");
    assertThat(rest.rows())
        .extracting(List::getFirst)
        .isEqualTo(newestFirst.subList(first.rows().size(), 25))
        .isNotEmpty();
  }

  private JobResult.Described describe(Optional<BackupId> before) {
    return (JobResult.Described)
        store.decisions().describe(new JobTask.Describe(before, Optional.empty())).result();
  }
}
