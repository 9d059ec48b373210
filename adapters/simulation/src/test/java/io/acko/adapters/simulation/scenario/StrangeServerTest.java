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
import org.junit.jupiter.api.Test;

/** What servers do to a cluster that are told nothing by its operator, or too much by somebody. */
class StrangeServerTest {
  private static final ObjectKey FIRST =
      new ObjectKey(Kinds.POD, SimulationEnvironment.CLUSTER.namespace(), "demo-0-0");

  private static final String FILES =
      new ObjectNames(SimulationEnvironment.CLUSTER).configMap(0).name();
  private static final String OUTSIDE = "192.0.2.1";

  private final SimulationEnvironment stage = new SimulationEnvironment(new Seed(7), 100);

  @BeforeEach
  void aClusterOfThree() {
    stage.operator().start();
    stage.user().applySheet();
    awaitCompleted();
  }

  private void awaitCompleted() {
    assertThat(stage.world().runUntil(this::isCompleted, Duration.ofMinutes(15)))
        .as(status().phaseReason())
        .isTrue();
  }

  private boolean isCompleted() {
    return status().phase().equals(Optional.of(ClusterPhase.COMPLETED));
  }

  private ClusterStatus status() {
    return stage.user().cluster().orElseThrow().clusterStatus();
  }

  private SortedSet<String> pods() {
    SortedSet<String> uids = new TreeSet<>();
    stage.user().pods().forEach(pod -> uids.add(pod.uid().text()));
    return uids;
  }

  /** A process on a machine outside, which takes itself for a pod of this name. */
  private Server outside(String pod) {
    String file =
        stage
            .kubernetes()
            .store()
            .get(FIRST.beside("ConfigMap", FILES))
            .flatMap(map -> map.body().map("data").text("aerospike.conf"))
            .orElseThrow();
    ServerStartParameters ours = stage.fabric().server(FIRST).orElseThrow().order();
    ServerStartParameters order =
        new ServerStartParameters(
            ServerConf.unchecked(new PodConf(pod, OUTSIDE, "elsewhere", "").filledIn(file)),
            ours.hardwareId(),
            ours.build(),
            OUTSIDE,
            ours.port(),
            new TreeSet<>(List.of(OUTSIDE)),
            VolumeMounts.all("outside"),
            HostEnvironment.GOOD,
            ours.acquaintance());
    return stage.fabric().mesh().start(order, stage.world().now().toEpochMilli());
  }

  private void changeWaits(String reason, String says) {
    SortedSet<String> before = pods();
    stage.user().sheet().label("another", "label");
    stage.user().applySheet();
    stage.world().run(Duration.ofMinutes(40));
    assertThat(pods()).isEqualTo(before);
    Condition held = status().condition(ConditionType.DISRUPTION_HELD).orElseThrow();
    assertThat(held.reason()).isEqualTo(reason);
    assertThat(held.message()).contains(says);
  }

  /** Once it is gone all goes on by itself. */
  @Test
  void whileOneFromOutsideIsInTheClusterItIsNamedAndNoPodIsTaken() {
    Server stranger = outside("demo-0-9");

    changeWaits("ClusterSizeMismatch", "cluster size 4, but the cluster has 3 pods");

    stage.fabric().mesh().stop(stranger, true, stage.world().now().toEpochMilli());
    SortedSet<String> before = pods();
    stage.world().run(Duration.ofMinutes(1));
    awaitCompleted();
    assertThat(pods()).doesNotContainAnyElementsOf(before);
  }

  @Test
  void whileOneFromOutsideHasTheIdOfAPodItIsNamedAndNoPodIsTaken() {
    Server twin = outside(FIRST.name());

    changeWaits("DuplicateNodeId", "demo-0-0 detects two Aerospike nodes with the same node-id");

    stage.fabric().mesh().stop(twin, true, stage.world().now().toEpochMilli());
    stage.world().run(Duration.ofMinutes(1));
    awaitCompleted();
  }

  /**
   * Somebody gives one server another replication factor and asks the cluster to agree anew: it
   * never does, also after the operator has made them equal again (8.1.2).
   */
  @Test
  void aClusterThatAPersonFrozeIsFreedByOneRestart() {
    SortedSet<String> before = pods();
    type("demo-0-1", "set-config:context=namespace;namespace=test;replication-factor=3");
    before.forEach(_ -> stage.user().pods().forEach(pod -> type(pod.key().name(), "recluster:")));
    stage.world().run(Duration.ofMinutes(1));
    assertThat(stage.fabric().info(FIRST, "statistics").orElseThrow())
        .contains("migrate_allowed=false");

    awaitCompleted();

    assertThat(pods()).hasSize(3).containsAnyElementsOf(before);
    assertThat(before).filteredOn(uid -> !pods().contains(uid)).hasSize(1);
    assertThat(stage.fabric().info(FIRST, "statistics").orElseThrow())
        .contains("migrate_allowed=true");
  }

  private void type(String pod, String command) {
    stage.fabric().info(FIRST.beside(Kinds.POD, pod), command);
  }
}
