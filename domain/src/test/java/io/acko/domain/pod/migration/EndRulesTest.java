package io.acko.domain.pod.migration;

import static io.acko.domain.pod.migration.MigrationExamples.cluster;
import static io.acko.domain.pod.migration.MigrationExamples.describe;
import static io.acko.domain.pod.migration.MigrationExamples.state;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EndRulesTest {
  private static final MigrationState FAST = state("fast 7 168 100 0 A");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # size | uptime | migrates | actions
          3 | 219 | false | nothing
          3 | 220 | false | restoring 7 0 220 3 0: no pod has left
          2 | 220 | true  | away 7 0 220 3 0
          3 | 101 | true  | restoring 7 0 101 3 0: the cluster has 3 nodes
          4 | 101 | false | restoring 7 0 101 3 0: the cluster has 4 nodes
          """)
  void expectsAPodToLeave(int size, int uptime, boolean migrates, String actions) {
    MigrationState state = state("expecting 7 0 100 3 0");

    assertThat(describe(EndRules.whileExpecting(state, cluster(size, "B", uptime, migrates))))
        .isEqualTo(actions);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # size | uptime | deadline | actions
          2 | 99999 |     | nothing
          3 | 101   |     | restoring 7 0 101 3 0: the cluster has 3 nodes
          4 | 101   | 0   | restoring 7 0 101 3 0: the cluster has 4 nodes
          2 | 399   | 300 | nothing
          2 | 400   | 300 | restoring 7 0 400 3 0: the pod has not returned within 300 s
          2 | 129   | 0   | nothing
          2 | 130   | 0   | restoring 7 0 130 3 0: the operator has told this pod not to hold them
          """)
  void holdsUntilThePodIsBackOrTheDeadline(
      int size, int uptime, @Nullable Long seconds, String actions) {
    HoldDeadline deadline = new HoldDeadline(Optional.ofNullable(seconds).map(Duration::ofSeconds));
    MigrationState state = state("away 7 0 100 3 0");

    assertThat(describe(EndRules.whileAway(state, cluster(size, "B", uptime, true), deadline)))
        .isEqualTo(actions);
  }

  @ParameterizedTest
  @CsvSource({
    "A, true, ,",
    "A, true, it has stalled, it has stalled",
    "B, true, , the migration has ended",
    "A, false, it has stalled, the migration has ended"
  })
  void higherSpeedEndsWithItsMigrationOrAnObjection(
      String key, boolean migrates, @Nullable String objection, @Nullable String reason) {
    ClusterStatistics cluster = cluster(3, key, 86_400, migrates);

    assertThat(describe(EndRules.whileFast(FAST, cluster, Optional.ofNullable(objection))))
        .isEqualTo(reason == null ? "nothing" : "restoring 7 168 86400 0 A: " + reason);
  }

  @Test
  void restoresTheLimitLastAndLogsTheReasonIfItIsKnown() {
    ClusterStatistics cluster = cluster(3, "A", 101, true);
    List<MigrationAction> actions =
        EndRules.whileRestoring(FAST.restoring("it is time", cluster), cluster);

    assertThat(describe(actions)).isEqualTo("undo; limit 168>7; idle 7 7 101 0 A; log");
    assertThat(actions)
        .endsWith(new MigrationAction.Log("restored the migration settings, because it is time"));
    assertThat(EndRules.whileRestoring(state("restoring 7 0 5 3 0"), cluster))
        .endsWith(new MigrationAction.Log("restored the migration settings"));
  }
}
