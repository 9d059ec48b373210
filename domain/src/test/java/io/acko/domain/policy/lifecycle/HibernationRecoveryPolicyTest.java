package io.acko.domain.policy.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.TestCluster;
import io.acko.domain.json.JsonObject;
import io.acko.domain.policy.ScaleDowns;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.status.ClusterStatus;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class HibernationRecoveryPolicyTest {
  private static final Duration WHILE = Duration.ofMinutes(2);

  /** A backup does not contain the status. */
  @Test
  void resumesAtPreviousSizeAfterStatusLoss() {
    JsonObject desired = JsonObject.build().put("hibernated", true).build();
    ClusterSpec hibernated =
        ClusterSpec.read(Clusters.persistent(3).document().with("lifecycle", desired));
    TestCluster cluster =
        TestCluster.stable(Clusters.persistent(3)).withPvcs().withSpec(hibernated);
    ScaleDowns.next(cluster, WHILE);
    cluster.replicas("demo-0", 0);
    cluster.podNames().forEach(cluster::without);
    ScaleDowns.next(cluster, WHILE);

    cluster.status(ClusterStatus.NONE).withUnappliedSpec(Clusters.persistent(5)).reconcile();
    assertThat(cluster.replicasOf("demo-0")).as("the status is restored first").isZero();
    assertThat(cluster.operatorState().hibernation().orElseThrow().memberPods()).hasSize(3);
    cluster.reconcile();

    assertThat(cluster.replicasOf("demo-0")).isEqualTo(3);
  }
}
