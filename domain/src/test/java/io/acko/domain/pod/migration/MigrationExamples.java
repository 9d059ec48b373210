package io.acko.domain.pod.migration;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.pod.ConfLines;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/** Short notations for the states and facts of the migration agent. */
final class MigrationExamples {
  static final MigrationState AT_START = MigrationState.atStart(ConfLines.of(""));

  private MigrationExamples() {}

  /** Returns the state for the first line of a state file. */
  static MigrationState state(String line) {
    MigrationStateFile file = MigrationStateFile.parse(line, AT_START);
    assertThat(file.text()).isEqualTo(line + "\n");
    return file.state();
  }

  static ClusterStatistics cluster(int size, String key, int uptime, boolean migrates) {
    return new ClusterStatistics(
        size, key, Duration.ofSeconds(uptime), migrates, SpeedRules.MIN_RECORDS);
  }

  /** Returns the actions as one line, with each state as the state file has it. */
  static String describe(List<MigrationAction> actions) {
    return actions.isEmpty()
        ? "nothing"
        : actions.stream().map(MigrationExamples::describe).collect(Collectors.joining("; "));
  }

  private static String describe(MigrationAction action) {
    return switch (action) {
      case MigrationAction.Enter(MigrationState state) ->
          new MigrationStateFile(state, ChangedSettings.NONE).text().strip()
              + state.reason().map(": "::concat).orElse("");
      case MigrationAction.SetThreads(long threads) -> "threads " + threads;
      case MigrationAction.SetSleep(long sleep) -> "sleep " + sleep;
      case MigrationAction.UndoChanges() -> "undo";
      case MigrationAction.ReplaceLimit(long from, long to) -> "limit " + from + ">" + to;
      case MigrationAction.Log _ -> "log";
    };
  }
}
