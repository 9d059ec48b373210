package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.domain.status.ClusterPhase;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Interruptions while a cluster hibernates or resumes. */
@Tag("full")
class InterruptedHibernationTest {

  @ParameterizedTest
  @ValueSource(ints = {1, 3, 5, 8, 12, 17, 25})
  void hibernatesResumingClusterOnlyWhenStable(int seconds) {
    HibernationFixture cluster = new HibernationFixture(seconds);
    cluster.spec().racks(2).size(4);
    cluster.start();
    cluster.hibernate();

    cluster.setHibernated(false);
    cluster.env.engine().run(Duration.ofSeconds(seconds));
    cluster.hibernate();
    cluster.resume();

    assertThat(cluster.oracles.violations().all()).isEmpty();
  }

  /** The restarted server has lost its dynamic min-cluster-size. */
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5})
  void restartJustBeforeHibernationLosesNoWrites(long seed) {
    HibernationFixture cluster = new HibernationFixture(seed);
    cluster.spec().racks(2).size(4);
    cluster.start();

    cluster.setHibernated(true);
    cluster.await(
        () ->
            cluster
                .env
                .user()
                .cluster()
                .filter(one -> one.clusterStatus().operatorState().hibernation().isPresent())
                .isPresent());
    ObjectKey last = cluster.env.user().pods().stream().map(StoredObject::key).toList().getLast();
    cluster.env.kubernetes().crash(last);
    cluster.await(ClusterPhase.HIBERNATED);
    cluster.resume();

    assertThat(cluster.oracles.violations().all()).isEmpty();
  }

  /** Simulates a restore from a backup without status. */
  @ParameterizedTest(name = "operator running: {0}")
  @ValueSource(booleans = {true, false})
  void resumesAllPodsAfterStatusLoss(boolean operated) {
    HibernationFixture cluster = new HibernationFixture(11);
    cluster.spec().racks(2).size(4);
    cluster.start();
    cluster.hibernate();

    cluster.env.operator().lease().setHeld(operated);
    cluster.env.user().wipeStatus();
    cluster.env.engine().run(Duration.ofMinutes(1));
    cluster.spec().size(2);
    cluster.setHibernated(false);
    cluster.env.operator().lease().setHeld(true);
    cluster.resume();

    assertThat(cluster.env.user().pods()).hasSize(2);
    assertThat(cluster.oracles.violations().all()).isEmpty();
  }
}
