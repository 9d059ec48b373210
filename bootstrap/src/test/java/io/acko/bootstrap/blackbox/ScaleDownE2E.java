package io.acko.bootstrap.blackbox;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

@EndToEnd
class ScaleDownE2E {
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
