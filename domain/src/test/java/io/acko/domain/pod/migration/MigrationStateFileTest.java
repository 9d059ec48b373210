package io.acko.domain.pod.migration;

import static io.acko.domain.pod.migration.MigrationExamples.AT_START;
import static io.acko.domain.pod.migration.MigrationSetting.THREADS;
import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.pod.ConfLines;
import io.acko.domain.pod.PodIdentity;
import io.acko.domain.pod.migration.ChangedSettings.Change;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MigrationStateFileTest {
  private static final MigrationSetting SLEEP = MigrationSetting.sleepOf("test");

  @Test
  void readsAndWritesTheStoredFormat() {
    String text =
        """
        fast 4 168 3600 3 A1B2
        service;migrate-threads 1 8
        namespace;namespace=test;migrate-sleep 50 0
        """;

    MigrationStateFile file = MigrationStateFile.parse(text, AT_START);

    assertThat(file.state())
        .isEqualTo(
            new MigrationState(
                MigrationPhase.FAST, 4, 168, Duration.ofHours(1), 3, "A1B2", Optional.empty()));
    assertThat(file.changes().all())
        .containsExactly(new Change(THREADS, 1, 8), new Change(SLEEP, 50, 0));
    assertThat(file.text()).isEqualTo(text);
    assertThat(MigrationStateFile.pathIn(new PodIdentity("demo-0-1", 3000, Optional.empty())))
        .isEqualTo("/etc/aerospike/demo-0-1.migrations");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "away 7 0 5 3",
        "away 7 0 5 3 a",
        "away 07 0 5 3 A",
        "away 7 0 1234567890123 3 A",
        "unknown 7 0 5 3 A",
        "service;migrate-threads 1",
        "service;migrate-threads -1 0",
        "network;migrate-threads 1 0"
      })
  void ignoresAMalformedLine(String line) {
    assertThat(MigrationStateFile.parse(line + "\n", AT_START).text())
        .isEqualTo("idle 4 4 0 0 0\n");
  }

  @ParameterizedTest
  @CsvSource({
    "migrate-max-num-incoming 9, 9",
    "migrate-max-num-incoming 9/migrate-max-num-incoming 0 # paused, 0",
    "migrate-max-num-incoming, 4",
    "migrate-max-num-incoming 1K, 4",
    "migrate-threads 9, 4"
  })
  void startsWithTheLimitOfTheConfiguration(String lines, long limit) {
    MigrationState state = MigrationState.atStart(ConfLines.of(lines.replace('/', '\n')));

    assertThat(List.of(state.ownLimit(), state.keptLimit())).containsOnly(limit);
  }

  @Test
  void secondChangeKeepsTheOwnValueUnlessSomeoneHasSetAnother() {
    ChangedSettings fast = ChangedSettings.NONE.with(SLEEP, 50, 0).with(THREADS, 0, 8);

    assertThat(fast.with(THREADS, 8, 3).all())
        .containsExactly(
            new Change(SLEEP, 50, 0), new Change(THREADS, 0, 8), new Change(THREADS, 0, 3));
    assertThat(fast.with(THREADS, 5, 3).all())
        .containsExactly(new Change(SLEEP, 50, 0), new Change(THREADS, 5, 3));
  }
}
