package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.aerospike.server.MeshSettings;
import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.NodeCapacity;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.domain.status.ClusterPhase;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What random worlds do to hosts does befall the servers, and the status does not hide it. */
class NodeFaultsTest {
  private static final Duration LONG_ENOUGH = Duration.ofMinutes(10);

  private final SimulationEnvironment stage =
      new SimulationEnvironment(new Seed(5), 300, MeshSettings.laden());
  private final NodeFaults hosts = new NodeFaults(stage);

  @BeforeEach
  void aClusterRuns() {
    stage.operator().start();
    stage.user().applySheet();
    stage.world().run(LONG_ENOUGH);
  }

  @Test
  void aServerThatIsCutOffIsAClusterByItselfUntilItIsHeardAgain() {
    hosts.cutOff(first(), LONG_ENOUGH);

    meanwhile(() -> assertThat(statistics()).contains("cluster_size=1;"));
  }

  @Test
  void aPodThatIsDeletedByForceMeetsItsOwnFormerServer() {
    hosts.deleteByForce(first(), LONG_ENOUGH);

    meanwhile(() -> assertThat(statistics()).contains("cluster_duplicate_nodes=AC"));
  }

  @Test
  void aPodWaitsWhileNoHostHasRoom() {
    hosts.leaveRoom(NodeCapacity.FULL, LONG_ENOUGH);
    hosts.drain(first());

    meanwhile(() -> assertThat(first().pod().node()).isEmpty());
  }

  @Test
  void aPodOverTheQuotaIsMadeOnceThatIsRaised() {
    int pods = stage.user().pods().size();
    hosts.exhaustQuota(Kinds.POD, LONG_ENOUGH);
    hosts.drain(first());

    meanwhile(() -> assertThat(stage.user().pods()).hasSize(pods - 1));
  }

  @Test
  void aServerTellsOfItsSkewedClock() {
    hosts.skew(first(), Duration.ofSeconds(30));

    assertThat(statistics()).contains("cluster_clock_skew_ms=30000;");
  }

  private void meanwhile(Runnable check) {
    stage.world().run(LONG_ENOUGH.dividedBy(2));
    check.run();
    assertThat(phase()).isNotEqualTo(ClusterPhase.COMPLETED);
    stage.world().run(LONG_ENOUGH);
    assertThat(phase()).isEqualTo(ClusterPhase.COMPLETED);
  }

  private StoredObject first() {
    return stage.user().pods().getFirst();
  }

  private String statistics() {
    return stage.fabric().info(first().key(), "statistics").orElseThrow();
  }

  private ClusterPhase phase() {
    return stage.user().cluster().orElseThrow().clusterStatus().phase().orElseThrow();
  }
}
