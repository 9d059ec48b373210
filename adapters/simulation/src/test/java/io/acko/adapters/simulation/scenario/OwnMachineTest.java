package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.api.SimulationTest;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.SimulatedKubernetes;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.domain.json.JsonObject;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Each pod of a new cluster has its own Kubernetes node, except on a single machine. */
@SimulationTest
class OwnMachineTest {
  private static final Duration WHILE = Duration.ofMinutes(3);

  private final WhiteBoxCluster cluster = new WhiteBoxCluster(3);
  private final SimulatedKubernetes kubernetes = cluster.env().kubernetes();

  @Test
  void drainedPodWaitsForItsMachine() {
    kubernetes.setNodeCount(3);
    cluster.start().writeRecords(20);
    String machine = cluster.pods().getFirst().node();

    cluster.drainNode(machine).advance(WHILE);
    assertThat(cluster.pods().getFirst().node()).isEmpty();

    cluster.restoreNode(machine).awaitReady();
    assertThat(machines()).doesNotHaveDuplicates();
    assertThat(cluster.records().lost()).isZero();
  }

  @Test
  void newClusterWithTooFewMachinesStartsOnceItsPodsMayShareThem() {
    kubernetes.setNodeCount(1);
    cluster.create().advance(WHILE);
    assertNamesBothWaysOut();

    cluster.edit(SpecBuilder::shareMachines).awaitReady();

    assertThat(machines()).containsExactly("host-a", "host-a", "host-a");
  }

  @Test
  void memberWithoutAMachineReturnsOnceThePodsMayShareThem() {
    kubernetes.setNodeCount(3);
    cluster.spec().pvcs(true);
    cluster.start().writeRecords(20);
    cluster.drainNode(cluster.pods().getFirst().node()).advance(WHILE);
    assertNamesBothWaysOut();

    cluster.edit(SpecBuilder::shareMachines).awaitReady();

    assertThat(Set.copyOf(machines())).hasSize(2);
    assertThat(cluster.records().lost()).isZero();
  }

  @Test
  void singleMachineThatGainsNodesChangesNoPod() {
    kubernetes.useSingleMachine();
    cluster.start();
    List<String> pods = cluster.podUids();
    List<JsonObject> before = statefulSets();

    kubernetes.setNodeCount(4);
    cluster.crashOperator().advance(WHILE.multipliedBy(3));

    assertThat(statefulSets()).isEqualTo(before);
    assertThat(cluster.podUids()).isEqualTo(pods);
    assertThat(cluster.status().problem(Reason.REPLICAS_ON_ONE_NODE)).isPresent();
  }

  private void assertNamesBothWaysOut() {
    assertThat(cluster.status().problem(Reason.POD_PENDING).orElseThrow().advice().action())
        .contains("provide a Kubernetes node", "each of the 3 pods", "multiPodPerHost to true");
  }

  private List<String> machines() {
    return cluster.pods().stream().map(pod -> pod.node()).toList();
  }

  private List<JsonObject> statefulSets() {
    return kubernetes.store().list(Kinds.STATEFUL_SET).stream().map(StoredObject::spec).toList();
  }
}
