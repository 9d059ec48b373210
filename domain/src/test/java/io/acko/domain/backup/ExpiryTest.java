package io.acko.domain.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.backup.job.JobResult;
import io.acko.domain.backup.store.BackupData;
import io.acko.domain.backup.store.Expirations;
import io.acko.domain.spec.BackupId;
import io.acko.domain.status.BackupState;
import io.acko.domain.status.RecordCounts;
import io.acko.domain.status.UnconfirmedBackup;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Distinguishes expiry from a loss. The backups of the store are 120 minutes apart. */
class ExpiryTest {
  private final ScheduledStore store = new ScheduledStore();

  /** "700@60" are 700 records with 60 minutes left, and "300" are 300 records without a TTL. */
  @ParameterizedTest
  @CsvSource({
    "all expire,                             1000@60,          0,          GOOD",
    "they expire as the backup ends,         1000@120,         0,          GOOD",
    "they vanish a minute early,             1000@121,         0,          RECORDS_DROPPED",
    "half expire,                            500@60 500@600,   500@480,    GOOD",
    "a tolerated part of the rest is gone,   700@60 300,       201,        GOOD",
    "more of the rest is gone,               700@60 300,       200,        RECORDS_DROPPED",
    "sessions hide lost accounts,            500@60 500,       500@60,     RECORDS_DROPPED",
    "sessions hide lost records with a TTL,  500@60 500@9000,  500@60,     RECORDS_DROPPED",
    "the long TTLs are grouped differently,  600@60 400@9000,  400@8100,   GOOD",
    "TTLs were extended,                     600@60 400@200,   400@9000,   GOOD",
    "all records have got a TTL,             1000,             1000@60,    GOOD"
  })
  void onlyRecordsThatWereNotDueCanBeLost(
      String story, String earlier, String later, BackupState state) {
    backUp(earlier);

    assertThat(store.state(backUp(later))).as(story).isEqualTo(state);
  }

  @Test
  void retentionAndRestoreMoveOnAfterExpiry() {
    backUp("900@60 100");
    BackupId newest = backUp("100");

    assertThat(store.retain(1).unconfirmed()).isEmpty();
    assertThat(store.backups()).containsExactly(newest);
    assertThat(store.found()).isEqualTo(newest.text());
  }

  @Test
  void lastBackupBeforeALossStaysAfterItsRecordsWereDue() {
    BackupId before = backUp("1000@200");
    assertThat(store.state(backUp("0"))).isEqualTo(BackupState.RECORDS_DROPPED);

    assertThat(store.state(backUp("0"))).isEqualTo(BackupState.GOOD);

    store.retain(1);
    assertThat(store.state(before)).isEqualTo(BackupState.KEPT);
  }

  @Test
  void expiryDoesNotExcuseAReportedLoss() {
    backUp("1000@60");
    store.reportLoss();
    backUp("0");

    assertThat(unconfirmed().state()).isEqualTo(BackupState.LOSS_REPORTED);
    assertThat(unconfirmed().counts()).containsExactly(new RecordCounts("test", 0, 1000, 0));
  }

  @Test
  void noRecordOfABackupWithoutTimesIsDue() {
    store.backUp(1000);

    assertThat(store.state(backUp("500@60"))).isEqualTo(BackupState.RECORDS_DROPPED);
  }

  /** The records are counted in a second scan, which can find fewer or more of them. */
  @ParameterizedTest
  @CsvSource({"990@60, GOOD", "1010@60, GOOD", "500@60, RECORDS_DROPPED", "0, RECORDS_DROPPED"})
  void countExplainsADropOnlyIfItCoversTheBackup(String counted, BackupState state) {
    store.backUp(now -> List.of(namespace("test", 1000, count(now, counted))));

    assertThat(store.state(backUp("0"))).isEqualTo(state);
  }

  @Test
  void namesOnlyTheNamespaceThatHasLostRecords() {
    store.backUp(
        now -> List.of(namespace("users", now, "3000"), namespace("carts", now, "70@60 30")));
    store.backUp(now -> List.of(namespace("users", now, "2500"), namespace("carts", now, "5")));

    assertThat(unconfirmed().namespaces()).containsExactly("carts");
    assertThat(unconfirmed().describe())
        .endsWith(
            "It has 5 records of namespace carts, and an earlier backup has 100, of which 25 are missing although they were not due to expire");
    assertThat(((JobResult.Found) store.find()).backup().warnings())
        .singleElement()
        .asString()
        .contains("5 records of namespace carts");
  }

  @Test
  void aDayOfTimesNeedsFewGroups() {
    Map<Instant, Long> everySecond = new HashMap<>();
    for (int second = 0; second < 86_400; second++) {
      everySecond.put(Instant.ofEpochSecond(second), 1L);
    }

    var groups = Expirations.of(Instant.EPOCH, 86_400, everySecond).bySecondsLeft();

    assertThat(groups.size()).isBetween(90, 110);
    assertThat(groups.values().stream().mapToLong(Long::longValue).sum()).isEqualTo(86_400);
  }

  private UnconfirmedBackup unconfirmed() {
    return store.list(Optional.empty()).unconfirmed().orElseThrow();
  }

  private BackupId backUp(String records) {
    return store.backUp(now -> List.of(namespace("test", now, records)));
  }

  private static BackupData.Namespace namespace(String name, Instant now, String records) {
    Expirations count = count(now, records);
    return namespace(name, count.records(), count);
  }

  private static BackupData.Namespace namespace(String name, long records, Expirations count) {
    return new BackupData.Namespace(name, records, 0, 0, 0, 0, 0, Optional.of(count));
  }

  private static Expirations count(Instant now, String records) {
    Map<Instant, Long> byTime = new HashMap<>();
    long total = 0;
    for (String group : records.split(" ", -1)) {
      String[] parts = group.split("@", -1);
      total += Long.parseLong(parts[0]);
      if (parts.length == 2) {
        byTime.put(
            now.plus(Duration.ofMinutes(Long.parseLong(parts[1]))), Long.parseLong(parts[0]));
      }
    }
    return Expirations.of(now, total, byTime);
  }
}
