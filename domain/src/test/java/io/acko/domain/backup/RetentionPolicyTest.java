package io.acko.domain.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.backup.job.JobResult;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonParser;
import io.acko.domain.spec.BackupId;
import io.acko.domain.spec.BackupScheduleSpec;
import io.acko.domain.status.BackupState;
import io.acko.domain.status.UnconfirmedBackup;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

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

  @Test
  void deletesNothingWhileTheNewestIsUnconfirmed() {
    var newest = new UnconfirmedBackup(days(9).getFirst(), BackupState.NEW_CLUSTER);

    assertThat(
            select(
                "{\"maxAgeDays\":1}",
                new JobResult.Listed(2, days(1, 4), Optional.of(newest), List.of())))
        .isEmpty();
  }
}
