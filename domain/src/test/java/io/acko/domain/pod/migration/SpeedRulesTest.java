package io.acko.domain.pod.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.pod.speed.Speed;
import io.acko.domain.spec.MigrationSettings;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SpeedRulesTest {
  private static final ChangedSettings TWO_THREADS =
      ChangedSettings.NONE.with(MigrationSetting.THREADS, 1, 2);

  @ParameterizedTest
  @CsvSource({"Fast, FAST", "Unchanged, UNCHANGED", "'', AUTO", ", AUTO"})
  void readsTheModeFromTheConfigMap(@Nullable String entry, MigrationSettings.Speed mode) {
    assertThat(SpeedRules.mode(Optional.ofNullable(entry))).isEqualTo(mode);
  }

  @ParameterizedTest
  @CsvSource({
    "B, true, 10000, true",
    "B, true, 9999, false",
    "B, false, 10000, false",
    "A, true, 10000, false"
  })
  void speedsUpEachLargeMigrationOnce(
      String key, boolean migrates, long records, boolean expected) {
    ClusterStatistics cluster = new ClusterStatistics(3, key, Duration.ZERO, migrates, records);

    assertThat(SpeedRules.isWorthwhile(MigrationExamples.state("idle 4 4 5 0 A"), cluster))
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "AUTO, 1, true,",
    "FAST, 2, true,",
    "AUTO, 3, true, migrate-threads was set",
    "AUTO, 0, true, migrate-threads was set",
    "AUTO, 2, false, the agent cannot save its state",
    "UNCHANGED, 2, true, the spec sets the speed"
  })
  void objectsToAHigherSpeed(
      MigrationSettings.Speed mode, int threads, boolean isSaved, @Nullable String reason) {
    assertThat(SpeedRules.objection(mode, new ServiceSettings(163, threads), TWO_THREADS, isSaved))
        .isEqualTo(Optional.ofNullable(reason));
  }

  @Test
  void serverWithoutAClusterIsNotSpedUp() {
    assertThat(
            SpeedRules.isWorthwhile(
                MigrationExamples.state("idle 4 4 5 0 A"),
                MigrationExamples.cluster(0, "0", 9, true)))
        .isFalse();
  }

  @Test
  void setsTheLimitAndThenTheSleepBeforeTheThreads() {
    assertThat(MigrationExamples.describe(SpeedRules.request(MigrationExamples.AT_START)))
        .isEqualTo("limit 4>163");
    assertThat(MigrationExamples.describe(SpeedRules.change(new Speed(2, false), 0)))
        .isEqualTo("sleep 0; threads 2");
    assertThat(LongStream.of(0, 1, 2).filter(SpeedRules::isDefaultSleep)).containsExactly(1L);
  }

  @Test
  void bothValuesOfAnUnfinishedChangeLeadBackToTheOwnValue() {
    ChangedSettings changes = TWO_THREADS.with(MigrationSetting.THREADS, 2, 3);

    assertThat(changes.all())
        .extracting(change -> change.own() + ">" + change.temporary())
        .containsExactly("1>2", "1>3");
    assertThat(changes.with(MigrationSetting.THREADS, 3, 4).all()).hasSize(2);
  }
}
