package io.acko.domain.policy.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.TestCluster;
import io.acko.domain.json.JsonObject;
import io.acko.domain.policy.Shrinking;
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
    ClusterSpec asleep = ClusterSpec.read(Clusters.kept(3).document().with("lifecycle", desired));
    TestCluster cluster = TestCluster.calm(Clusters.kept(3)).claimed().wanting(asleep);
    Shrinking.next(cluster, WHILE);
    cluster.replicas("demo-0", 0);
    cluster.podNames().forEach(cluster::without);
    Shrinking.next(cluster, WHILE);

    cluster.status(ClusterStatus.NONE).wantingOnly(Clusters.kept(5)).pass();
    assertThat(cluster.replicasOf("demo-0")).as("the status is restored first").isZero();
    assertThat(cluster.ledger().hibernation().orElseThrow().served()).hasSize(3);
    cluster.pass();

    assertThat(cluster.replicasOf("demo-0")).isEqualTo(3);
  }
}
