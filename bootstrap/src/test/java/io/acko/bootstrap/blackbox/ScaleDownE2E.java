package io.acko.bootstrap.blackbox;

import static io.acko.bootstrap.blackbox.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@EndToEnd
@Tag("full")
class ScaleDownE2E {
  @Test
  @Tag("B181")
  void removesPendingPodsOfRevertedScaleUpBeforeRollingRestart(ClusterUnderTest cluster) {
    cluster.start("size: 2\nrackConfig: {racks: [{id: 1}]}");

    cluster.patch(
        """
        size: 4
        rackConfig: {racks: [{id: 1}, {id: 2, zone: nowhere}]}
        aerospikeConfig: {service: {proto-fd-max: 16000}}
        """);
    await("the first pod of the new rack").until(() -> cluster.pod("db-2-0").get() != null);
    cluster.awaitCondition("DisruptionBlocked", "True");
    cluster.patch("size: 2\nrackConfig: {racks: [{id: 1}]}");
    cluster.awaitCompleted();

    assertThat(cluster.history().deleted()).containsExactly("db-2-0", "db-1-1", "db-1-0");
    cluster.assertNoRecordLost();
  }

  /** Two nodes that leave together would take both replicas of some records with them. */
  @Test
  void removesTwoPodsInTurnAndKeepsRecordsInMemory(ClusterUnderTest cluster) {
    cluster.start("size: 4");

    cluster.patch("size: 2");
    cluster.awaitCompleted();

    assertThat(cluster.history().deleted()).containsExactly("db-0-3", "db-0-2");
    assertThat(cluster.info("statistics"))
        .hasSize(2)
        .allMatch(one -> one.contains("cluster_size=2;"));
    cluster.assertNoRecordLost();
  }
}
