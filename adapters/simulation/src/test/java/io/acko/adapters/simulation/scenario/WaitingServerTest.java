package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.api.SimulationTest;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.ProjectedFiles;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs server 8.2, which responds to no request until it has been in a cluster. */
@Tag("full")
@SimulationTest
class WaitingServerTest {
  private static final String FIRST = "demo-0-0";
  private static final List<String> OTHERS = List.of("demo-0-1", "demo-0-2");

  /** Long enough for a pod to see a new ConfigMap, and to start its server again. */
  private static final Duration DELIVERY = ProjectedFiles.SYNC_PERIOD.plusSeconds(30);

  private final WhiteBoxCluster cluster = new WhiteBoxCluster(7);
  private final SimulationEnvironment env = cluster.env();

  /** The pods that stay in their init container when they are recreated. */
  private final Set<String> delayed = new TreeSet<>();

  @BeforeEach
  void start() {
    env.kubernetes().delayInitContainersUnless(pod -> !delayed.contains(pod.key().name()));
    cluster.spec().image("aerospike:ce-8.2.0.0").pvcs(true).gracePeriodSeconds(10);
    cluster.start().writeRecords(100).advance(Duration.ofMinutes(2));
  }

  @Test
  void serverKeepsWaitingAndTheStatusReportsTheOutage() {
    leaveOneWaitingServer();
    Server waiting = firstServer();

    cluster.advance(Duration.ofMinutes(5));

    assertThat(env.aerospike().info(key(), "status")).isEmpty();
    assertThat(cluster.status().problem(Reason.CLUSTER_INCOMPLETE)).isPresent();
    delayed.clear();
    cluster.awaitReady();
    assertThat(firstServer()).isSameAs(waiting);
    assertThat(cluster.records().lost()).isZero();
  }

  @Test
  void lowerMinimumReachesTheServerWithoutANewPod() {
    leaveOneWaitingServer();
    List<String> pods = cluster.podUids();

    cluster.edit(spec -> spec.serviceParameter("min-cluster-size", 1)).advance(DELIVERY);

    assertThat(firstServer().clusterView().isMember()).isTrue();
    assertThat(cluster.podUids()).isEqualTo(pods);
  }

  @Test
  void givingUpTwoVolumesEndsTheOutage() {
    leaveOneWaitingServer();

    for (String pod : OTHERS) {
      env.user().delete(Kinds.PVC, "data-" + pod);
      cluster.deletePod(pod);
    }
    delayed.clear();

    cluster.await(() -> firstServer().clusterView().size() == 3);
    assertThat(cluster.status().problem(Reason.RECORDS_MAY_BE_OVERWRITTEN)).isEmpty();
  }

  /** The members get a new factor before the ConfigMap does, so a server can start with the old. */
  @Test
  void serverWithAnOldFactorDoesNotBlockTheConfigMapThatCorrectsIt() {
    cluster.stopOperator();
    for (String pod : OTHERS) {
      env.aerospike()
          .info(
              key().sibling(Kinds.POD, pod),
              "set-config:context=namespace;namespace=test;replication-factor=3");
    }
    cluster.edit(spec -> spec.dynamicConfig(true).replicationFactor(3));
    cluster.crashPod(FIRST).advance(Duration.ofMinutes(3));
    assertThat(firstServer().isOpen()).isTrue();
    assertThat(env.aerospike().info(key(), "status")).isEmpty();

    cluster.startOperator().advance(DELIVERY);

    assertThat(firstServer().clusterView().size()).isEqualTo(3);
  }

  private void leaveOneWaitingServer() {
    delayed.addAll(OTHERS);
    OTHERS.forEach(cluster::deletePod);
    cluster.advance(Duration.ofSeconds(30));
    cluster.crashPod(FIRST).advance(Duration.ofMinutes(2));
    assertThat(firstServer().isOpen()).isTrue();
  }

  private Server firstServer() {
    return env.aerospike().server(key()).orElseThrow();
  }

  private static ObjectKey key() {
    return new ObjectKey(Kinds.POD, SimulationEnvironment.CLUSTER.namespace(), FIRST);
  }
}
