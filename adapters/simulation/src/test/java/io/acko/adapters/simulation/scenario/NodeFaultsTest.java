package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.aerospike.server.MeshSettings;
import io.acko.adapters.simulation.api.SimulationTest;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.NodeCapacity;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.domain.status.ClusterPhase;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Checks that injected faults affect the servers and show in the status. */
@SimulationTest
class NodeFaultsTest {
  private static final Duration SETTLE_TIME = Duration.ofMinutes(10);

  private final WhiteBoxCluster cluster = new WhiteBoxCluster(5, MeshSettings.loaded());
  private final SimulationEnvironment env = cluster.env();
  private final NodeFaults hosts = new NodeFaults(env);

  @BeforeEach
  void aClusterRuns() {
    cluster.create().advance(SETTLE_TIME);
  }

  @Test
  void isolatedServerFormsOwnCluster() {
    hosts.cutOff(first(), SETTLE_TIME);

    meanwhile(() -> assertThat(statistics()).contains("cluster_size=1;"));
  }

  @Test
  void forceDeletionDuplicatesNodeId() {
    hosts.deleteByForce(first(), SETTLE_TIME);

    meanwhile(() -> assertThat(statistics()).contains("cluster_duplicate_nodes=AC"));
  }

  @Test
  void podIsPendingWhileNodesAreFull() {
    hosts.limitCapacity(NodeCapacity.FULL, SETTLE_TIME);
    hosts.drain(first());

    meanwhile(() -> assertThat(first().pod().node()).isEmpty());
  }

  @Test
  void podIsCreatedAfterQuotaIsRaised() {
    int pods = env.user().pods().size();
    hosts.exhaustQuota(Kinds.POD, SETTLE_TIME);
    hosts.drain(first());

    meanwhile(() -> assertThat(env.user().pods()).hasSize(pods - 1));
  }

  @Test
  void serverReportsClockSkew() {
    hosts.skew(first(), Duration.ofSeconds(30));

    assertThat(statistics())
        .contains("cluster_clock_skew_ms=30000;")
        .containsPattern("cluster_clock_skew_outliers=[0-9A-F]+;");
  }

  private void meanwhile(Runnable check) {
    cluster.advance(SETTLE_TIME.dividedBy(2));
    check.run();
    assertThat(cluster.phase()).isNotEqualTo(ClusterPhase.COMPLETED);
    cluster.advance(SETTLE_TIME);
    assertThat(cluster.phase()).isEqualTo(ClusterPhase.COMPLETED);
  }

  private StoredObject first() {
    return env.user().pods().getFirst();
  }

  private String statistics() {
    return env.aerospike().info(first().key(), "statistics").orElseThrow();
  }
}
