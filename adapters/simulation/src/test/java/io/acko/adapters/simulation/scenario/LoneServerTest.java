package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.api.SimulationTest;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Starts servers of a cluster in memory, which has no minimum size, while peers are missing. */
@SimulationTest
class LoneServerTest {
  private static final String POD = "demo-0-1";
  private static final Duration OUTAGE = Duration.ofMinutes(10);
  private static final Duration A_WHILE = Duration.ofMinutes(4);

  private final WhiteBoxCluster cluster = new WhiteBoxCluster(7);
  private final SimulationEnvironment env = cluster.env();

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void serverDoesNotStartWithoutDns(boolean crashes) {
    cluster.spec().size(3);
    cluster.start().writeRecords(200).advance(A_WHILE).stopOperator();
    env.aerospike().mesh().resolveNoNames(env.engine().now().plus(OUTAGE).toEpochMilli());

    (crashes ? cluster.crashPod(POD) : cluster.deletePod(POD)).advance(A_WHILE);
    assertThat(servers()).as("without the operator").isEqualTo(2);

    cluster.startOperator().advance(A_WHILE);
    assertThat(servers()).as("with the operator").isEqualTo(2);
    // A simulated pod gets its address only after its init containers, so that agent is not asked.
    assertThat(cluster.status().toString())
        .contains(
            crashes ? "DNS does not resolve " + POD : "must resolve and reach the heartbeat port");

    assertThat(cluster.awaitReady().records().lost()).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"Parallel", "OrderedReady"})
  void clusterThatHasLostAllPodsStartsWithoutTheOperator(String policy) {
    cluster.spec().size(3).podManagement(policy);
    cluster.start().stopOperator();
    List<String> old = cluster.podUids();

    cluster.pods().forEach(pod -> cluster.deletePod(pod.name()));
    cluster.advance(A_WHILE);

    assertThat(cluster.podUids()).doesNotContainAnyElementsOf(old);
    assertThat(servers()).isEqualTo(3);
  }

  @Test
  void operatorReleasesAServerWhosePeerIsOnAFailedMachine() {
    cluster.spec().size(2);
    cluster.start().stopOperator();
    StoredObject peer = env.user().pods().getFirst();
    env.aerospike().kill(peer.key());
    env.kubernetes().failNodeOf(peer.key(), OUTAGE);
    cluster.advance(Duration.ofMinutes(1));

    cluster.crashPod(POD).advance(Duration.ofMinutes(2));
    assertThat(servers()).isZero();

    cluster.startOperator().advance(Duration.ofMinutes(2));
    assertThat(servers()).isEqualTo(1);
  }

  private int servers() {
    return env.aerospike().mesh().running().size();
  }
}
