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

/** What comes between while a cluster falls asleep, sleeps or wakes. */
@Tag("slow")
class DisturbedSleepTest {

  /** The user changes their mind after so many seconds. */
  @ParameterizedTest
  @ValueSource(ints = {1, 3, 5, 8, 12, 17, 25})
  void whoIsWakingIsStoppedOnlyOnceTheGateHasSeenItWhole(int seconds) {
    SleepingCluster cluster = new SleepingCluster(seconds);
    cluster.sheet().racks(2).size(4);
    cluster.runs();
    cluster.sleeps();

    cluster.isToSleep(false);
    cluster.stage.world().run(Duration.ofSeconds(seconds));
    cluster.sleeps();
    cluster.wakes();

    assertThat(cluster.jury.findings().all()).isEmpty();
  }

  /** It would come up without the others, and nobody would have told it to wait for them. */
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5})
  void aServerThatRestartsJustBeforeAllStopTakesNoWriteAlone(long seed) {
    SleepingCluster cluster = new SleepingCluster(seed);
    cluster.sheet().racks(2).size(4);
    cluster.runs();

    cluster.isToSleep(true);
    cluster.await(
        () ->
            cluster
                .stage
                .user()
                .cluster()
                .filter(one -> one.clusterStatus().ledger().hibernation().isPresent())
                .isPresent());
    ObjectKey last = cluster.stage.user().pods().stream().map(StoredObject::key).toList().getLast();
    cluster.stage.kubernetes().crash(last);
    cluster.await(ClusterPhase.HIBERNATED);
    cluster.wakes();

    assertThat(cluster.jury.findings().all()).isEmpty();
  }

  /** As after a restore from a backup, which leaves out what every status says. */
  @ParameterizedTest(name = "while an operator is there: {0}")
  @ValueSource(booleans = {true, false})
  void aClusterWhoseStatusIsLostWhileItSleepsWakesWithAllWhoSlept(boolean operated) {
    SleepingCluster cluster = new SleepingCluster(11);
    cluster.sheet().racks(2).size(4);
    cluster.runs();
    cluster.sleeps();

    cluster.stage.operator().lease().hold(operated);
    ObjectStore store = cluster.stage.kubernetes().store();
    store.updateStatus(
        StoreWriter.USER,
        ObjectKey.of(SimulationEnvironment.CLUSTER),
        WriteCondition.ANY,
        ObjectStatus.OfCluster.EMPTY);
    cluster.stage.world().run(Duration.ofMinutes(1));
    cluster.sheet().size(2);
    cluster.isToSleep(false);
    cluster.stage.operator().lease().hold(true);
    cluster.wakes();

    assertThat(cluster.stage.user().pods()).hasSize(2);
    assertThat(cluster.jury.findings().all()).isEmpty();
  }
}
