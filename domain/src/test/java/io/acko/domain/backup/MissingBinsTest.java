package io.acko.domain.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Doc;
import io.acko.domain.backup.job.JobResult;
import io.acko.domain.backup.job.JobTask;
import io.acko.domain.json.JsonDigest;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonParser;
import io.acko.domain.json.JsonPrinter;
import io.acko.domain.json.JsonValue;
import io.acko.domain.spec.BackupId;
import io.acko.domain.status.BackupState;
import io.acko.domain.status.UnconfirmedBackup;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a backup that lacks bins means for restores and for the retention. */
class MissingBinsTest {
  private final ScheduledStore store = new ScheduledStore();

  private BackupId backUp(long records, long missingBins) {
    store.missingBins = missingBins;
    BackupId id = store.backUp(records);
    store.retain(1);
    return id;
  }

  @Test
  void backupReplacesNoGoodOneAndIsRestoredOnlyByItsId() {
    BackupId good = backUp(1000, 0);
    BackupId first = backUp(1000, 1);
    BackupId second = backUp(1000, 1);

    assertThat(store.backups()).containsExactly(good, first, second);
    assertThat(store.retain(1).unconfirmed())
        .contains(new UnconfirmedBackup(second, BackupState.BINS_MISSING, List.of()));
    assertThat(store.found()).isEqualTo(good.text());
    assertThat(store.decisions().find(new JobTask.Find(Optional.of(second))))
        .isInstanceOf(JobResult.Found.class);
  }

  @Test
  void restoreWithoutAnIdFailsIfEveryBackupLacksBins() {
    BackupId only = backUp(1000, 1);

    assertThat(((JobResult.Failed) store.find()).failure().message())
        .contains("set backupId", only.text(), "lacks bins");
  }

  @ParameterizedTest
  @ValueSource(strings = {"rewritten", "accepted", "cache"})
  void nextGoodBackupResumesTheRetention(String remedy) {
    backUp(1000, 0);
    backUp(1000, 1);
    backUp(1000, 1);
    store.acceptsMissingBins = remedy.equals("accepted");
    store.caches = remedy.equals("cache") ? List.of("test") : List.of();

    BackupId next = backUp(1000, remedy.equals("rewritten") ? 0 : 1);

    assertThat(store.state(next)).isEqualTo(BackupState.GOOD);
    assertThat(store.backups()).containsExactly(next);
  }

  @Test
  void confirmationAcceptsALossOfRecordsButNoMissingBins() {
    backUp(1000, 0);
    store.reportLoss();
    BackupId afterLoss = backUp(1000, 1);
    assertThat(store.state(afterLoss)).isEqualTo(BackupState.LOSS_REPORTED);

    store.confirm(afterLoss);

    assertThat(store.state(afterLoss)).isEqualTo(BackupState.BINS_MISSING);
    assertThat(store.state(backUp(1000, 0))).isEqualTo(BackupState.GOOD);
  }

  @Test
  void confirmationOfAnEarlierBackupLeavesTheLaterOneAsItIs() {
    BackupId good = backUp(1000, 0);
    BackupId lacking = backUp(1000, 1);

    store.confirm(good);

    assertThat(store.state(lacking)).isEqualTo(BackupState.BINS_MISSING);
  }

  @Test
  void lastBackupBeforeADropStaysAlthoughItLacksBins() {
    BackupId beforeDrop = backUp(1000, 1);
    assertThat(store.state(backUp(10, 0))).isEqualTo(BackupState.RECORDS_DROPPED);
    backUp(1000, 1);

    BackupId recovered = backUp(1000, 0);

    assertThat(store.backups()).containsExactly(beforeDrop, recovered);
  }

  /** Release 0.1.0 only wrote a warning into the manifest. */
  @Test
  void backupOfAnEarlierReleaseStaysGood() {
    BackupId id = backUp(1000, 0);
    JsonObject warning = Doc.of("{backup: {warnings: [The backup lacks at least 1 bins]}}");
    store.edit(
        id,
        text -> {
          JsonObject fields =
              JsonParser.parse(text).orElseThrow().asMap().overlaidBy(warning).without("checksum");
          return JsonPrinter.print(fields.with("checksum", JsonValue.of(JsonDigest.of(fields))));
        });

    assertThat(store.state(id)).isEqualTo(BackupState.GOOD);
    assertThat(((JobResult.Found) store.find()).backup().warnings()).hasSize(1);
  }
}
