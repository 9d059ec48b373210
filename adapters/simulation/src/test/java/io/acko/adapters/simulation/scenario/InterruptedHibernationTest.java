package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.api.SimulationTest;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.domain.status.ClusterPhase;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Interruptions while a cluster hibernates or resumes. */
@Tag("full")
@SimulationTest
class InterruptedHibernationTest {
  private final WhiteBoxCluster cluster = Hibernations.cluster(11);

  @ParameterizedTest
  @ValueSource(ints = {1, 3, 5, 8, 12, 17, 25})
  void hibernatesResumingClusterOnlyWhenStable(int seconds) {
    cluster.withSeed(seconds);
    cluster.spec().racks(2).size(4);
    Hibernations.start(cluster);
    Hibernations.hibernate(cluster);

    cluster.edit(spec -> spec.hibernated(false));
    cluster.advance(Duration.ofSeconds(seconds));
    Hibernations.hibernate(cluster);
    assertThat(Hibernations.resume(cluster)).isEmpty();
  }

  /** The restarted server has lost its dynamic min-cluster-size. */
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5})
  void restartJustBeforeHibernationLosesNoWrites(long seed) {
    cluster.withSeed(seed);
    cluster.spec().racks(2).size(4);
    Hibernations.start(cluster);

    cluster.edit(spec -> spec.hibernated(true));
    cluster.await(() -> cluster.status().operatorState().hibernation().isPresent());
    ObjectKey last = cluster.env().user().pods().stream().map(StoredObject::key).toList().getLast();
    cluster.env().kubernetes().crash(last);
    cluster.awaitPhase(ClusterPhase.HIBERNATED);
    assertThat(Hibernations.resume(cluster)).isEmpty();
  }

  /** Simulates a restore from a backup without status. */
  @ParameterizedTest(name = "operator running: {0}")
  @ValueSource(booleans = {true, false})
  void resumesAllPodsAfterStatusLoss(boolean operated) {
    cluster.spec().racks(2).size(4);
    Hibernations.start(cluster);
    Hibernations.hibernate(cluster);

    cluster.env().operator().lease().setHeld(operated);
    cluster.env().user().wipeStatus();
    cluster.advance(Duration.ofMinutes(1));
    cluster.spec().size(2);
    cluster.edit(spec -> spec.hibernated(false));
    cluster.env().operator().lease().setHeld(true);
    assertThat(Hibernations.resume(cluster)).isEmpty();

    assertThat(cluster.pods()).hasSize(2);
  }
}
