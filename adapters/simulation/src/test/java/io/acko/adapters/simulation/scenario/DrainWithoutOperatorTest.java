package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.aerospike.server.MeshSettings;
import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.kubernetes.EvictionApi;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.adapters.simulation.kubernetes.WriteResponse;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;

/** Drains every Kubernetes node as fast as the PDB allows, while the operator is stopped. */
class DrainWithoutOperatorTest {
  private static final Duration TIMEOUT = Duration.ofHours(2);
  private static final int SIZE = 3;

  private final SimulationEnvironment env =
      new SimulationEnvironment(new Seed(7), 300, MeshSettings.slow());
  private final ClientLoad records = new ClientLoad(env, "test", 1_000, TIMEOUT, "many");
  private final EvictionApi evictions = new EvictionApi(env.kubernetes().store());

  DrainWithoutOperatorTest() {
    env.user().spec().size(SIZE);
    env.operator().start();
    env.user().applySpec();
    await(new TrueClusterHealth(env)::isHealthy);
    records.fill();
    env.engine().run(Duration.ofMinutes(2));
    env.operator().stop();
  }

  @Test
  void losesNoRecord() {
    drainAll();

    assertThat(records.lost()).isEmpty();
  }

  /** Control for the test above. */
  @Test
  void losesRecordsIfPodsAreReadyBeforeTheirFirstMigrationEnds() {
    env.kubernetes().setJoinCheck(_ -> true);

    drainAll();

    assertThat(records.lost()).isNotEmpty();
  }

  @Test
  void podThatReturnsWithoutDnsBlocksTheNextEviction() {
    Duration outage = Duration.ofMinutes(10);
    env.aerospike().mesh().resolveNoNames(env.engine().now().plus(outage).toEpochMilli());
    assertThat(evicted(0)).isTrue();

    assertThat(env.engine().runUntil(() -> evicted(1), outage.minusMinutes(2))).isFalse();

    await(new TrueClusterHealth(env)::isHealthy);
    assertThat(evicted(1)).isTrue();
  }

  private void drainAll() {
    for (int i = 0; i < SIZE; i++) {
      int ordinal = i;
      await(() -> evicted(ordinal));
    }
    await(new TrueClusterHealth(env)::isHealthy);
    assertThat(env.operator().isAlive()).isFalse();
  }

  private boolean evicted(int ordinal) {
    ObjectKey pod =
        new ObjectKey(Kinds.POD, SimulationEnvironment.CLUSTER.namespace(), "demo-0-" + ordinal);
    return !(evictions.evict(StoreWriter.USER, pod, WriteCondition.ANY)
        instanceof WriteResponse.Rejected);
  }

  private void await(BooleanSupplier done) {
    assertThat(env.engine().runUntil(done::getAsBoolean, TIMEOUT)).isTrue();
  }
}
