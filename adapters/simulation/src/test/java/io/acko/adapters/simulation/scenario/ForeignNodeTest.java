package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.aerospike.conf.HostEnvironment;
import io.acko.adapters.simulation.aerospike.conf.PodConf;
import io.acko.adapters.simulation.aerospike.conf.ServerConf;
import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.aerospike.server.ServerStartParameters;
import io.acko.adapters.simulation.aerospike.server.VolumeMounts;
import io.acko.adapters.simulation.engine.Seed;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Condition;
import io.acko.domain.status.ConditionType;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Aerospike nodes that the operator does not manage, or that a user reconfigured manually. */
class ForeignNodeTest {
  private static final ObjectKey FIRST =
      new ObjectKey(Kinds.POD, SimulationEnvironment.CLUSTER.namespace(), "demo-0-0");

  private static final String FILES =
      new ObjectNames(SimulationEnvironment.CLUSTER).configMap(0).name();
  private static final String OUTSIDE = "192.0.2.1";

  private final SimulationEnvironment env = new SimulationEnvironment(new Seed(7), 100);

  @BeforeEach
  void aClusterOfThree() {
    env.operator().start();
    env.user().applySpec();
    awaitCompleted();
  }

  private void awaitCompleted() {
    assertThat(env.engine().runUntil(this::isCompleted, Duration.ofMinutes(15)))
        .as(status().phaseReason())
        .isTrue();
  }

  private boolean isCompleted() {
    return status().phase().equals(Optional.of(ClusterPhase.COMPLETED));
  }

  private ClusterStatus status() {
    return env.user().cluster().orElseThrow().clusterStatus();
  }

  private SortedSet<String> pods() {
    SortedSet<String> uids = new TreeSet<>();
    env.user().pods().forEach(pod -> uids.add(pod.uid().text()));
    return uids;
  }

  /** Starts a server outside Kubernetes with the identity of the given pod. */
  private Server outside(String pod) {
    String file =
        env.kubernetes()
            .store()
            .get(FIRST.sibling("ConfigMap", FILES))
            .flatMap(map -> map.body().map("data").text("aerospike.conf"))
            .orElseThrow();
    ServerStartParameters ours = env.aerospike().server(FIRST).orElseThrow().startParameters();
    ServerStartParameters order =
        new ServerStartParameters(
            ServerConf.unchecked(new PodConf(pod, OUTSIDE, "elsewhere", "", "").filledIn(file)),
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
    SortedSet<String> before = pods();
    env.user().spec().pullSecret("label");
    env.user().applySpec();
    env.engine().run(Duration.ofMinutes(40));
    assertThat(pods()).isEqualTo(before);
    Condition held = status().condition(ConditionType.DISRUPTION_BLOCKED).orElseThrow();
    assertThat(held.reason()).isEqualTo(reason);
    assertThat(held.message()).contains(expectedText);
  }

  @Test
  void foreignNodeBlocksDisruptions() {
    Server foreign = outside("demo-0-9");

    changeWaits("ClusterSizeMismatch", "cluster size 4, but the cluster has 3 pods");

    env.aerospike().mesh().stop(foreign, true, env.engine().now().toEpochMilli());
    SortedSet<String> before = pods();
    env.engine().run(Duration.ofMinutes(1));
    awaitCompleted();
    assertThat(pods()).doesNotContainAnyElementsOf(before);
  }

  @Test
  @Tag("full")
  void duplicateNodeIdBlocksDisruptions() {
    Server duplicate = outside(FIRST.name());

    changeWaits("DuplicateNodeId", "demo-0-0 detects two Aerospike nodes with the same node-id");

    env.aerospike().mesh().stop(duplicate, true, env.engine().now().toEpochMilli());
    env.engine().run(Duration.ofMinutes(1));
    awaitCompleted();
  }

  /**
   * A recluster with unequal replication factors stalls, even after they are equal again (8.1.2).
   */
  @Test
  void stalledMigrationsRecoverWithoutARestart() {
    SortedSet<String> before = pods();
    type("demo-0-1", "set-config:context=namespace;namespace=test;replication-factor=3");
    before.forEach(_ -> env.user().pods().forEach(pod -> type(pod.key().name(), "recluster:")));
    env.engine().run(Duration.ofMinutes(1));
    assertThat(env.aerospike().info(FIRST, "statistics").orElseThrow())
        .contains("migrate_allowed=false");

    awaitCompleted();

    assertThat(pods()).isEqualTo(before);
    assertThat(env.aerospike().info(FIRST, "statistics").orElseThrow())
        .contains("migrate_allowed=true");
  }

  private void type(String pod, String command) {
    env.aerospike().info(FIRST.sibling(Kinds.POD, pod), command);
  }
}
