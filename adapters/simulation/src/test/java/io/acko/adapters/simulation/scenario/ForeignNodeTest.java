package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.aerospike.conf.HostEnvironment;
import io.acko.adapters.simulation.aerospike.conf.ServerConf;
import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.aerospike.server.ServerStartParameters;
import io.acko.adapters.simulation.aerospike.server.VolumeMounts;
import io.acko.adapters.simulation.api.SimulationTest;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.domain.pod.conf.PodEnvironment;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.Condition;
import io.acko.domain.status.ConditionType;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Aerospike nodes that the operator does not manage, or that a user reconfigured manually. */
@SimulationTest
class ForeignNodeTest {
  private static final ObjectKey FIRST =
      new ObjectKey(Kinds.POD, SimulationEnvironment.CLUSTER.namespace(), "demo-0-0");

  private static final String FILES =
      new ObjectNames(SimulationEnvironment.CLUSTER).configMap(0).name();
  private static final String OUTSIDE = "192.0.2.1";

  private final WhiteBoxCluster cluster = new WhiteBoxCluster(7);
  private final SimulationEnvironment env = cluster.env();

  @BeforeEach
  void aClusterOfThree() {
    cluster.withTimeout(Duration.ofMinutes(15)).start();
  }

  /** Starts a server outside Kubernetes with the identity of the given pod. */
  private Server outside(String pod) {
    String file =
        env.kubernetes()
            .store()
            .get(FIRST.sibling("ConfigMap", FILES))
            .flatMap(map -> map.body().map("data").text("aerospike.conf"))
            .orElseThrow();
    PodEnvironment outside =
        PodEnvironment.of(Map.of("POD_NAME", pod, "POD_IP", OUTSIDE), "", Optional.empty());
    ServerStartParameters ours = env.aerospike().server(FIRST).orElseThrow().startParameters();
    ServerStartParameters order =
        new ServerStartParameters(
            ServerConf.unchecked(outside.fillIn(file)),
            ours.hardwareId(),
            ours.build(),
            OUTSIDE,
            ours.port(),
            new TreeSet<>(List.of(OUTSIDE)),
            VolumeMounts.all("outside"),
            HostEnvironment.GOOD,
            ours.discoveryGroup());
    return env.aerospike().mesh().start(order, env.engine().now().toEpochMilli());
  }

  private void changeWaits(String reason, String expectedText) {
    List<String> before = cluster.podUids();
    cluster.edit(spec -> spec.pullSecret("label")).advance(Duration.ofMinutes(40));
    assertThat(cluster.podUids()).isEqualTo(before);
    Condition held = cluster.status().condition(ConditionType.DISRUPTION_BLOCKED).orElseThrow();
    assertThat(held.reason()).isEqualTo(reason);
    assertThat(held.message()).contains(expectedText);
  }

  @Test
  void foreignNodeBlocksDisruptions() {
    Server foreign = outside("demo-0-9");

    changeWaits("ClusterSizeMismatch", "cluster size 4, but the cluster has 3 pods");

    env.aerospike().mesh().stop(foreign, true, env.engine().now().toEpochMilli());
    List<String> before = cluster.podUids();
    cluster.advance(Duration.ofMinutes(1)).awaitReady();
    assertThat(cluster.podUids()).doesNotContainAnyElementsOf(before);
  }

  @Test
  @Tag("full")
  void duplicateNodeIdBlocksDisruptions() {
    Server duplicate = outside(FIRST.name());

    changeWaits("DuplicateNodeId", "demo-0-0 detects two Aerospike nodes with the same node-id");

    env.aerospike().mesh().stop(duplicate, true, env.engine().now().toEpochMilli());
    cluster.advance(Duration.ofMinutes(1)).awaitReady();
  }

  /**
   * A recluster with unequal replication factors stalls, even after they are equal again (8.1.2).
   */
  @Test
  void stalledMigrationsRecoverWithoutARestart() {
    List<String> before = cluster.podUids();
    type("demo-0-1", "set-config:context=namespace;namespace=test;replication-factor=3");
    before.forEach(_ -> env.user().pods().forEach(pod -> type(pod.key().name(), "recluster:")));
    cluster.advance(Duration.ofMinutes(1));
    assertThat(env.aerospike().info(FIRST, "statistics").orElseThrow())
        .contains("migrate_allowed=false");

    cluster.awaitPhase(ClusterPhase.COMPLETED);

    assertThat(cluster.podUids()).isEqualTo(before);
    assertThat(env.aerospike().info(FIRST, "statistics").orElseThrow())
        .contains("migrate_allowed=true");
  }

  private void type(String pod, String command) {
    env.aerospike().info(FIRST.sibling(Kinds.POD, pod), command);
  }
}
