package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.ObjectStatus;
import io.acko.adapters.simulation.kubernetes.ObjectStore;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.domain.status.ClusterPhase;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Interruptions while a cluster hibernates or resumes. */
@Tag("slow")
class DisturbedSleepTest {

  @ParameterizedTest
  @ValueSource(ints = {1, 3, 5, 8, 12, 17, 25})
  void hibernatesResumingClusterOnlyWhenStable(int seconds) {
    SleepingCluster cluster = new SleepingCluster(seconds);
    cluster.sheet().racks(2).size(4);
    cluster.runs();
    cluster.sleeps();

    cluster.isToSleep(false);
    cluster.env.world().run(Duration.ofSeconds(seconds));
    cluster.sleeps();
    cluster.wakes();

    assertThat(cluster.oracles.findings().all()).isEmpty();
  }

  /** The restarted server has lost its dynamic min-cluster-size. */
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5})
  void restartJustBeforeHibernationLosesNoWrites(long seed) {
    SleepingCluster cluster = new SleepingCluster(seed);
    cluster.sheet().racks(2).size(4);
    cluster.runs();

    cluster.isToSleep(true);
    cluster.await(
        () ->
            cluster
                .env
                .user()
                .cluster()
                .filter(one -> one.clusterStatus().ledger().hibernation().isPresent())
                .isPresent());
    ObjectKey last = cluster.env.user().pods().stream().map(StoredObject::key).toList().getLast();
    cluster.env.kubernetes().crash(last);
    cluster.await(ClusterPhase.HIBERNATED);
    cluster.wakes();

    assertThat(cluster.oracles.findings().all()).isEmpty();
  }

  /** Simulates a restore from a backup without status. */
  @ParameterizedTest(name = "operator running: {0}")
  @ValueSource(booleans = {true, false})
  void resumesAllPodsAfterStatusLoss(boolean operated) {
    SleepingCluster cluster = new SleepingCluster(11);
    cluster.sheet().racks(2).size(4);
    cluster.runs();
    cluster.sleeps();

    cluster.env.operator().lease().hold(operated);
    ObjectStore store = cluster.env.kubernetes().store();
    store.updateStatus(
        StoreWriter.USER,
        ObjectKey.of(SimulationEnvironment.CLUSTER),
        WriteCondition.ANY,
        ObjectStatus.OfCluster.EMPTY);
    cluster.env.world().run(Duration.ofMinutes(1));
    cluster.sheet().size(2);
    cluster.isToSleep(false);
    cluster.env.operator().lease().hold(true);
    cluster.wakes();

    assertThat(cluster.env.user().pods()).hasSize(2);
    assertThat(cluster.oracles.findings().all()).isEmpty();
  }
}
