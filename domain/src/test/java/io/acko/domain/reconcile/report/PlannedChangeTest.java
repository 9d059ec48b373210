package io.acko.domain.reconcile.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.TestCluster;
import io.acko.domain.status.Reason;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class PlannedChangeTest {
  private final TestCluster cluster = TestCluster.stable(3);

  @Test
  void scaleUpIsPlannedOnlyWhileItsMigrationProgresses() {
    cluster.reconcile();
    cluster.withSpec(TestCluster.spec(4)).replicas("demo-0", 4);
    TestCluster.Pod added = cluster.addPod("demo-0-3", 0, "ABC").createdAt(cluster.now());
    cluster.joined("ABC");
    added.joining();

    reconcileAnHourLater(900);
    reconcileAnHourLater(800);
    assertThat(cluster.status().problem(Reason.PLANNED_CHANGE)).isPresent();

    reconcileAnHourLater(800);
    assertThat(cluster.status().problem(Reason.PLANNED_CHANGE)).isEmpty();
  }

  private void reconcileAnHourLater(int remainingPartitions) {
    for (String pod : cluster.podNames()) {
      cluster
          .pod(pod)
          .responses()
          .set("statistics/migrate_partitions_remaining", String.valueOf(remainingPartitions))
          .set("cluster-stable", "ERROR::unstable-cluster");
    }
    cluster.later(Duration.ofHours(1)).reconcile();
  }
}
