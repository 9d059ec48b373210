package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.aerospike.server.MeshSettings;
import io.acko.adapters.simulation.api.SimulationTest;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.adapters.simulation.kubernetes.EvictionApi;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.adapters.simulation.kubernetes.WriteResponse;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Drains every Kubernetes node as fast as the PDB allows, while the operator is stopped. */
@SimulationTest
class DrainWithoutOperatorTest {
  private static final Duration TIMEOUT = Duration.ofHours(2);
  private static final int SIZE = 3;

  private final WhiteBoxCluster cluster = new WhiteBoxCluster(7, MeshSettings.slow());
  private final SimulationEnvironment env = cluster.env();

  private final EvictionApi evictions = new EvictionApi(env.kubernetes().store());

  @BeforeEach
  void start() {
    cluster.spec().size(SIZE);
    cluster
        .withTimeout(TIMEOUT)
        .start()
        .writeRecords(1_000)
        .advance(Duration.ofMinutes(2))
        .stopOperator();
  }

  @Test
  void losesNoRecord() {
    drainAll();

    assertThat(cluster.records().lost()).isZero();
  }

  /** Control for the test above. */
  @Test
  void losesRecordsIfPodsAreReadyBeforeTheirFirstMigrationEnds() {
    env.kubernetes().setJoinCheck(_ -> true);

    drainAll();

    assertThat(cluster.records().lost()).isPositive();
    cluster.acceptDataLoss("test");
  }

  @Test
  void podThatReturnsWithoutDnsBlocksTheNextEviction() {
    Duration outage = Duration.ofMinutes(10);
    env.aerospike().mesh().resolveNoNames(env.engine().now().plus(outage).toEpochMilli());
    assertThat(evicted(0)).isTrue();

    assertThat(env.engine().runUntil(() -> evicted(1), outage.minusMinutes(2))).isFalse();

    cluster.await(new TrueClusterHealth(env)::isHealthy);
    assertThat(evicted(1)).isTrue();
  }

  private void drainAll() {
    for (int i = 0; i < SIZE; i++) {
      int ordinal = i;
      cluster.await(() -> evicted(ordinal));
    }
    cluster.await(new TrueClusterHealth(env)::isHealthy);
    assertThat(env.operator().isAlive()).isFalse();
  }

  private boolean evicted(int ordinal) {
    ObjectKey pod =
        new ObjectKey(Kinds.POD, SimulationEnvironment.CLUSTER.namespace(), "demo-0-" + ordinal);
    return !(evictions.evict(StoreWriter.USER, pod, WriteCondition.ANY)
        instanceof WriteResponse.Rejected);
  }
}
