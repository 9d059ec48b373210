package io.acko.domain.disruption.tracking;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.TestCluster;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.status.Disruption;
import io.acko.domain.status.DisruptionType;
import io.acko.domain.status.Journal;
import io.acko.domain.status.RestartReason;
import java.util.List;
import org.junit.jupiter.api.Test;

class DisruptionProgressTest {
  private static final DisruptionType RESTART =
      new DisruptionType.Restart(RestartReason.IMAGE_CHANGED);
  private static final DisruptionType REPAIR =
      new DisruptionType.Repair(RestartReason.IMAGE_CHANGED);

  private final TestCluster cluster = TestCluster.stable(3);
  private Journal journal = Journal.EMPTY;

  @Test
  void theRestOfABatchThatStartedInPartIsFenced() {
    record(RESTART, "demo-0-1", "demo-0-2");
    replace("demo-0-2");

    Journal next = DisruptionProgress.cancelRecorded(journal, cluster.observed());

    assertThat(pods(next.started())).containsExactly("demo-0-2");
    assertThat(pods(next.cancelled())).containsExactly("demo-0-1");
  }

  @Test
  void repeatedRepairsKeepTheRestartOfAnotherPodAndOneEntry() {
    record(RESTART, "demo-0-2");
    replace("demo-0-2");
    for (int i = 0; i < 3; i++) {
      record(REPAIR, "demo-0-0");
      replace("demo-0-0");
    }

    assertThat(pods(journal.entries())).containsExactly("demo-0-2", "demo-0-0");
    assertThat(journal.restarts("demo-0-2")).isTrue();
  }

  @Test
  void anEntryThatOnlyLookedStartedIsFenced() {
    ObservedCluster actual = cluster.observed();
    record(RESTART, "demo-0-2");
    replace("demo-0-2");

    assertThat(pods(DisruptionProgress.update(journal, actual).cancelled()))
        .containsExactly("demo-0-2");
  }

  private void record(DisruptionType type, String... pods) {
    journal =
        journal.withRecorded(
            new Disruption(
                type, cluster.safety().uids(List.of(pods)), true, TestCluster.KEY, cluster.now()));
  }

  private void replace(String pod) {
    cluster.addPod(pod, 0, "0");
    journal = DisruptionProgress.update(journal, cluster.observed());
  }

  private static List<String> pods(List<Disruption> entries) {
    return entries.stream().flatMap(entry -> entry.pods().keySet().stream()).toList();
  }
}
