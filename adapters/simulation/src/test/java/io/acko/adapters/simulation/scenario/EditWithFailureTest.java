package io.acko.adapters.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.simulation.aerospike.data.MigrationRate;
import io.acko.adapters.simulation.aerospike.server.MeshSettings;
import io.acko.adapters.simulation.aerospike.server.Server;
import io.acko.adapters.simulation.api.SimulationTest;
import io.acko.adapters.simulation.api.WhiteBoxCluster;
import io.acko.adapters.simulation.kubernetes.Kinds;
import io.acko.adapters.simulation.kubernetes.NodeCapacity;
import io.acko.adapters.simulation.kubernetes.ObjectKey;
import io.acko.adapters.simulation.kubernetes.PodBehavior;
import io.acko.adapters.simulation.kubernetes.Restriction;
import io.acko.adapters.simulation.kubernetes.SimulatedKubernetes;
import io.acko.adapters.simulation.kubernetes.StoreWriter;
import io.acko.adapters.simulation.kubernetes.StoredObject;
import io.acko.adapters.simulation.kubernetes.WriteCondition;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Edits that meet a failure or a limit of the Kubernetes cluster. Each went wrong on real servers.
 */
@Tag("full")
@SimulationTest
class EditWithFailureTest {
  private static final Duration WHILE = Duration.ofMinutes(5);
  private static final MigrationRate SLOW =
      MeshSettings.migratingIn(Duration.ofMinutes(10)).migrationRate();

  private final WhiteBoxCluster cluster = new WhiteBoxCluster(3);
  private final SimulationEnvironment env = cluster.env();
  private final SimulatedKubernetes kubernetes = env.kubernetes();

  @Test
  void crashingPodKeepsItsFileWhileItHasTheOnlyCopy() {
    cluster.spec().size(3).pvcs(true);
    cluster.start().writeRecords(100);
    String crashing = cluster.podUids().getFirst();
    Server replaced = server("demo-0-2").orElseThrow();
    setMigrationRate(SLOW);
    cluster.edit(spec -> spec.storageEngine(JsonObject.of("file", "/opt/aerospike/data/new.dat")));
    cluster.await(() -> !replaced.isRunning() && isReceiving("demo-0-2"));

    kubernetes.setPodBehavior(crashLoopOf(crashing));
    cluster.crashPod("demo-0-0").advance(WHILE);

    assertThat(cluster.podUids()).contains(crashing);
    kubernetes.setPodBehavior(PodBehavior.HEALTHY);
    setMigrationRate(MeshSettings.fast().migrationRate());
    cluster.awaitReady();
  }

  @Test
  void minimumFollowsAFactorThatWasLoweredWhileAPodWasAway() {
    cluster.spec().size(4).replicationFactor(3).pvcs(true).dynamicConfig(true);
    cluster.start().writeRecords(100);
    setMigrationRate(SLOW);
    kubernetes.setSchedulable("demo-0-3", false);
    cluster.drainNode("demo-0-3").await(() -> server("demo-0-3").isEmpty());
    cluster.advance(Duration.ofSeconds(20));
    cluster.edit(spec -> spec.replicationFactor(2)).advance(Duration.ofSeconds(30));

    kubernetes.setSchedulable("demo-0-3", true);
    cluster.await(() -> isReceiving("demo-0-3")).advance(Duration.ofMinutes(1));

    assertThat(env.aerospike().mesh().running())
        .hasSize(4)
        .allMatch(server -> server.minClusterSize() >= 3);
  }

  @Test
  void writesLostInAPowerFailureAreReportedAlthoughThePodsAreReplaced() {
    cluster.spec().size(3).pvcs(true);
    cluster.start().advance(WHILE).writeRecords(40);
    List<StoredObject> failing = env.user().pods().subList(1, 3);

    for (StoredObject pod : failing) {
      env.aerospike().kill(pod.key());
      kubernetes.failNodeOf(pod.key(), Duration.ofDays(1));
    }
    cluster.advance(Duration.ofMinutes(2));
    failing.forEach(
        pod -> kubernetes.store().deleteByForce(StoreWriter.USER, pod.key(), WriteCondition.ANY));
    cluster.advance(WHILE);

    List<String> lost = cluster.client().lostPermanently();
    assertThat(lost).isNotEmpty();
    lost.forEach(cluster.client().client()::forget);
    assertThat(cluster.status().problem(Reason.RECENT_WRITES_MAY_BE_LOST)).isPresent();
  }

  @Test
  void pendingSurplusPodDoesNotTakeTheMachineOfAServingPod() {
    List<String> machines = kubernetes.nodes();
    machines.forEach(node -> kubernetes.setCapacity(node, NodeCapacity.ONE_POD));
    kubernetes.setNodes(machines.subList(0, 4));
    cluster.spec().size(3).pvcs(true);
    cluster.start().writeRecords(20).fill(0.72);
    // The spare machine goes to demo-0-5. Three pods have no room for its records, so it cannot be
    // removed, and neither can the Pending pods with lower ordinals.
    List<String> passedOver = List.of("demo-0-3", "demo-0-4", "demo-0-6");
    passedOver.forEach(pod -> kubernetes.setSchedulable(pod, false));
    cluster.edit(spec -> spec.size(7));
    // Release 0.2.0 created all new pods at once, and an upgrade can find such a cluster.
    ObjectKey statefulSet =
        env.user().pods().getFirst().key().sibling(Kinds.STATEFUL_SET, "demo-0");
    kubernetes
        .store()
        .edit(
            StoreWriter.USER,
            statefulSet,
            WriteCondition.ANY,
            set -> set.with("spec", set.map("spec").with("replicas", JsonValue.of(7))));
    cluster.await(() -> server("demo-0-5").isPresent());
    passedOver.forEach(pod -> kubernetes.setSchedulable(pod, true));
    cluster.advance(WHILE.multipliedBy(2));

    JsonObject largerFile = JsonObject.of("filesize", JsonValue.of(8L << 30));
    cluster.edit(spec -> spec.size(3).storageEngine(largerFile)).advance(WHILE.multipliedBy(4));

    assertThat(cluster.pods().subList(0, 3)).noneMatch(pod -> pod.node().isEmpty());
    kubernetes.setNodes(machines);
    machines.forEach(node -> kubernetes.cordon(node, false));
    cluster.awaitReady();
  }

  @Test
  void noPodIsStoppedBeforeItsLoadBalancerHasAnAddress() {
    kubernetes.setAssignsBalancerAddresses(false);

    requireWaitForAddress("LoadBalancer");

    kubernetes.setAssignsBalancerAddresses(true);
    cluster.awaitReady();
  }

  @Test
  void noPodIsStoppedWhileTheMachinesHaveNoExternalAddress() {
    kubernetes.setNodesHaveExternalAddresses(false);

    requireWaitForAddress("NodePort");

    cluster.edit(spec -> spec.override(JsonObject.EMPTY)).awaitReady();
  }

  @Test
  void largerFileUsesTheRoomOfAVolumeThatCannotBeExpanded() {
    kubernetes.setSmallestVolume("100Gi");
    kubernetes.store().impose(Restriction.Type.STORAGE_CLASS_FIXED.on(Kinds.PVC));
    cluster.spec().size(2).pvcs(true);
    cluster.start().writeRecords(20);

    cluster.edit(spec -> spec.storageFactor(4));

    cluster.withTimeout(WHILE.multipliedBy(4));
    cluster.awaitPhase(ClusterPhase.COMPLETED);
    assertThat(env.aerospike().mesh().running())
        .hasSize(2)
        .allMatch(server -> server.setting("test", "storage-engine.filesize") == 16L << 30);
  }

  private void requireWaitForAddress(String serviceType) {
    cluster.spec().size(2);
    cluster.start().writeRecords(20);
    List<String> original = cluster.podUids();
    JsonObject everyone = JsonObject.of("ipBlock", JsonObject.of("cidr", "0.0.0.0/0"));
    JsonObject external =
        cluster
            .spec()
            .build()
            .with("podService", JsonObject.of("serviceType", serviceType))
            .with("networkPolicyConfig", JsonObject.of("allowedClients", JsonArray.of(everyone)))
            .with("aerospikeNetworkPolicy", JsonObject.of("alternateAccessType", "hostExternal"));

    cluster.edit(spec -> spec.override(external)).advance(WHILE);

    assertThat(cluster.podUids()).isEqualTo(original);
    assertThat(Problem.describe(cluster.status().problems())).containsIgnoringCase("address");
  }

  private Optional<Server> server(String pod) {
    return env.aerospike()
        .server(new ObjectKey(Kinds.POD, SimulationEnvironment.CLUSTER.namespace(), pod));
  }

  private boolean isReceiving(String pod) {
    return server(pod).filter(Server::hasMigrationsLeft).isPresent();
  }

  private void setMigrationRate(MigrationRate rate) {
    env.aerospike().mesh().setMigrationRate(rate);
  }

  private static PodBehavior crashLoopOf(String uid) {
    return new PodBehavior() {
      @Override
      public boolean crashes(StoredObject pod) {
        return pod.uid().text().equals(uid);
      }

      @Override
      public boolean passesProbes(StoredObject pod) {
        return true;
      }
    };
  }
}
