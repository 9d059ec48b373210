package io.acko.bootstrap.blackbox;

import static io.acko.bootstrap.blackbox.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@EndToEnd
@Tag("full")
class DrainE2E {
  /** Evicts as {@code kubectl drain} does. It cordons no node, so one node is enough. */
  @Test
  @Tag("B001")
  void evictingEveryPodAsFastAsAllowedLosesNoRecord(ClusterUnderTest cluster) {
    cluster.start("size: 3");
    List<String> pods = List.of("db-0-0", "db-0-1", "db-0-2");

    for (String pod : pods) {
      await("the eviction of " + pod).until(() -> cluster.pod(pod).evict());
    }
    await("the deletion of every pod").until(() -> cluster.history().deleted().equals(pods));
    cluster.awaitCompleted();

    assertThat(cluster.history().fewestReady()).isEqualTo(2);
    cluster.assertNoRecordLost();
  }

  /** Proves that the other tests can detect lost records and concurrent disruptions. */
  @Test
  void deletingTwoPodsBypassesThePdbAndLosesRecords(ClusterUnderTest cluster) {
    cluster.start("size: 3");

    cluster
        .client()
        .resourceList(cluster.pod("db-0-1").get(), cluster.pod("db-0-2").get())
        .delete();
    await("the deletion of both pods").until(() -> cluster.history().deleted().size() == 2);
    cluster.awaitCompleted();

    assertThat(cluster.history().fewestReady()).isEqualTo(1);
    assertThat(cluster.records().lost()).isPositive();
  }
}
