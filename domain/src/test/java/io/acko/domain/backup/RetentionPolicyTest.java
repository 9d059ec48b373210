package io.acko.domain.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.backup.job.JobResult;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonParser;
import io.acko.domain.spec.BackupId;
import io.acko.domain.spec.BackupScheduleSpec;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RetentionPolicyTest {

  private static final Instant NOW = Instant.parse("2026-01-10T12:00:00Z");

  private static List<BackupId> days(int... days) {
    return IntStream.of(days)
        .mapToObj(day -> new BackupId("2026010" + day + "T000000Z-nightly-x"))
        .toList();
  }

  private static List<BackupId> select(String retention, JobResult.Listed listed, int newest) {
    JsonObject spec = JsonObject.of("retention", JsonParser.parse(retention).orElseThrow());
    return RetentionPolicy.select(
        BackupScheduleSpec.read(spec).retention(), listed, days(newest).getFirst(), NOW);
  }

  private static JobResult.Listed listed(int... days) {
    return new JobResult.Listed(days.length, days(days), List.of());
  }

  @Test
  void deletesTheOldestBeyondTheCount() {
    assertThat(select("{\"maxCount\":2}", listed(1, 2, 3, 4), 4)).isEqualTo(days(1, 2));
  }

  @Test
  void deletesWhatExceedsEitherLimit() {
    assertThat(select("{\"maxCount\":3,\"maxAgeDays\":3}", listed(1, 7, 8, 9), 9))
        .isEqualTo(days(1, 7));
  }

  @Test
  void keepsTheNewestHoweverOldItIs() {
    assertThat(select("{\"maxAgeDays\":1}", listed(1, 2), 2)).isEqualTo(days(1));
  }

  @Test
  void keepsTheNewestInTheStoreIfANewerOneWasRemoved() {
    assertThat(select("{\"maxAgeDays\":1}", listed(1, 2), 5)).isEqualTo(days(1));
  }

  @Test
  void keepsTheCompletedBackupIfAnotherHasALaterTime() {
    assertThat(select("{\"maxCount\":1}", listed(1, 2, 9), 2)).isEqualTo(days(1));
  }

  @Test
  void countsTheBackupsThatATruncatedListLacks() {
    JobResult.Listed truncated = new JobResult.Listed(6, days(1, 2, 3), List.of());

    assertThat(select("{\"maxCount\":4}", truncated, 9)).isEqualTo(days(1, 2));
  }

  @Test
  void deletesFailedAttemptsWithoutCountingThem() {
    JobResult.Listed listed = new JobResult.Listed(2, days(1, 4), days(2, 3, 5));

    assertThat(select("{\"maxCount\":2}", listed, 4)).isEqualTo(days(2, 3));
  }
}
