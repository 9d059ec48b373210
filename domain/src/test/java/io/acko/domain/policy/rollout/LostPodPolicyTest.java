package io.acko.domain.policy.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.PvcFixtures;
import io.acko.domain.TestCluster;
import io.acko.domain.failure.Reading;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.AerospikeEndpoint;
import io.acko.domain.observation.KubernetesNodeHealth;
import io.acko.domain.observation.KubernetesNodeHealth.State;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.observation.UnwatchedResourceQuery;
import io.acko.domain.observation.UnwatchedResources;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.ScaleDowns;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.status.ConditionType;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class LostPodPolicyTest {
  private static final String POD = "demo-0-2";
  private static final String PVC = "data-demo-0-2";
  private static final Duration LONG = Duration.ofMinutes(20);

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void forceDeletesThePodOnlyAfterTheDuration(boolean terminating) {
    TestCluster cluster = lost(enabled(TestCluster.spec(3)));
    if (terminating) {
      cluster.pod(POD).terminating();
    }

    assertThat(ScaleDowns.next(cluster, Duration.ofMinutes(4))).isEmpty();
    assertThat(blocked(cluster)).isEqualTo("WaitingForLostNode");
    assertThat(ScaleDowns.next(cluster, Duration.ofMinutes(1)))
        .singleElement()
        .isInstanceOfSatisfying(
            WriteStep.RestartPod.class,
            step -> assertThat(step.method()).isEqualTo(WriteStep.RemovalMethod.FORCE));
    assertThat(cluster.lastResult().events())
        .filteredOn(event -> event.reason().equals("LostPodReplaced"))
        .hasSize(1);
  }

  @ParameterizedTest
  @EnumSource(names = {"NOT_READY", "UNREACHABLE", "DELETED"})
  @Tag("full")
  void withoutTheOptionOnlyNamesTheNode(State state) {
    TestCluster cluster = node(lost(TestCluster.spec(3)), state, false);

    assertThat(ScaleDowns.next(cluster, LONG)).isEmpty();
    assertThat(ready(cluster)).contains(POD + ": Kubernetes node c ");
  }

  @Test
  void pausedClusterNamesTheNodeAndKeepsThePod() {
    JsonObject spec = enabled(TestCluster.spec(3)).document();
    TestCluster cluster =
        lost(ClusterSpec.read(spec))
            .withSpec(ClusterSpec.read(spec.with("paused", JsonValue.of(true))));

    assertThat(UnwatchedResourceQuery.of(cluster.observed()).healthOf()).containsExactly("c");
    assertThat(ScaleDowns.next(cluster, LONG)).isEmpty();
    assertThat(cluster.status().problems().toString()).contains("kubectl taint node c");
  }

  @Test
  void keepsThePodWhileItsKubeletReports() {
    TestCluster cluster = node(lost(enabled(TestCluster.spec(3))), State.NOT_READY, false);

    assertThat(ScaleDowns.next(cluster, LONG)).isEmpty();
  }

  @Test
  void keepsThePodIfTheNodeCannotBeRead() {
    TestCluster cluster =
        health(lost(enabled(TestCluster.spec(3))), new Reading.Unknown<>("forbidden"));

    assertThat(ScaleDowns.next(cluster, LONG)).isEmpty();
    assertThat(ready(cluster)).contains("Kubernetes node c", "forbidden");
  }

  @Test
  void keepsAServerThatIsStillAMember() {
    TestCluster cluster = TestCluster.stable(enabled(TestCluster.spec(3))).joined("AB1");
    cluster.pod(POD).on("c").server(ServerContainerState.UNKNOWN);
    node(cluster, State.UNREACHABLE, false);

    assertThat(ScaleDowns.next(cluster, LONG)).isEmpty();
    assertThat(blocked(cluster)).isEqualTo("LostServerStillRunning");
  }

  @Test
  void queriesTheServerOnTheLostNode() {
    assertThat(lost(enabled(TestCluster.spec(3))).observed().queriedServers())
        .extracting(AerospikeEndpoint::pod)
        .contains(POD);
  }

  @Test
  void waitsDuringMigrations() {
    TestCluster cluster = lost(enabled(TestCluster.spec(3)));
    cluster.pod("demo-0-1").responses().set("statistics/migrate_partitions_remaining", "17");

    assertThat(ScaleDowns.next(cluster, LONG)).isEmpty();
    assertThat(blocked(cluster)).isEqualTo("PartitionsMigrating");
  }

  @Test
  void keepsBothPodsOfTwoLostNodes() {
    TestCluster cluster = lost(enabled(TestCluster.spec(4)));
    cluster.pod("demo-0-1").on("c").server(ServerContainerState.UNKNOWN);

    assertThat(ScaleDowns.next(cluster.joined("AB2"), LONG)).isEmpty();
    assertThat(blocked(cluster)).isEqualTo("PodNotReady");
  }

  @Test
  void keepsThePodWithTheOnlyReplica() {
    TestCluster cluster = lost(enabled(TestCluster.withReplicationFactor(TestCluster.spec(3), 1)));
    for (String pod : List.of("demo-0-0", "demo-0-1")) {
      cluster.pod(pod).responses().set("namespace/test/replication-factor", "1");
    }

    assertThat(ScaleDowns.next(cluster, LONG)).isEmpty();
    assertThat(blocked(cluster)).isEqualTo("TooManyNodesLost");
  }

  @Test
  void keepsThePodIfTheSecondReplicaWasNotComplete() {
    TestCluster cluster = TestCluster.stable(enabled(TestCluster.spec(3)));
    for (String pod : cluster.podNames()) {
      cluster.pod(pod).responses().set("namespace/test/effective_replication_factor", "1");
    }
    cluster.reconcile();
    cluster.pod(POD).on("c").server(ServerContainerState.UNKNOWN);
    node(cluster.joined("AB1"), State.UNREACHABLE, false);

    assertThat(ScaleDowns.next(cluster, LONG)).isEmpty();
    assertThat(blocked(cluster)).isEqualTo("TooManyNodesLost");
  }

  @Test
  void keepsThePodIfTheOtherNodesLackReplicas() {
    TestCluster cluster = lost(enabled(TestCluster.spec(3)));
    cluster.pod("demo-0-0").responses().set("namespace/test/master_objects", "1000000");

    assertThat(ScaleDowns.next(cluster, LONG)).isEmpty();
    assertThat(blocked(cluster)).isEqualTo("RecordsOnLostNode");
  }

  @ParameterizedTest
  @EnumSource(names = {"UNREACHABLE", "DELETED"})
  void networkVolumeNeedsTheOutOfServiceTaint(State state) {
    TestCluster cluster = node(lost(enabled(PvcFixtures.local(3, "network", false))), state, false);

    assertThat(ScaleDowns.next(cluster, LONG)).isEmpty();
    assertThat(blocked(cluster)).isEqualTo("VolumeOnLostNode");
    assertThat(targets(node(cluster, State.UNREACHABLE, true))).containsExactly(POD);
  }

  @ParameterizedTest
  @ValueSource(strings = {"aerospike", "sidecars", "initContainers"})
  @Tag("full")
  void hostPathNeedsTheOutOfServiceTaint(String mountedBy) {
    JsonObject mount = JsonObject.of("path", "/data").with("containerName", JsonValue.of("backup"));
    JsonObject volume =
        PvcFixtures.storage("1Gi", false)
            .list("volumes")
            .maps()
            .getFirst()
            .without("cascadeDelete")
            .without("aerospike")
            .with(mountedBy, mountedBy.equals("aerospike") ? mount : JsonArray.of(mount))
            .with("source", JsonObject.EMPTY.with("hostPath", JsonObject.of("path", "/mnt/data")));
    JsonObject storage = JsonObject.EMPTY.with("volumes", JsonArray.of(volume));
    JsonObject containers =
        JsonObject.EMPTY.with(
            mountedBy.equals("sidecars") ? "sidecars" : "initContainers",
            JsonArray.of(JsonObject.of("name", "backup").with("image", JsonValue.of("backup:1"))));
    JsonObject spec = TestCluster.spec(3).document();
    TestCluster cluster =
        lost(enabled(ClusterSpec.read(spec.with("storage", storage).with("podSpec", containers))));

    assertThat(ScaleDowns.next(cluster, LONG)).isEmpty();
    assertThat(blocked(cluster)).isEqualTo("VolumeOnLostNode");
  }

  @Test
  void deletesLocalPvcBeforeThePod() {
    assertThat(targets(lost(enabled(PvcFixtures.local(3, "local", false)))))
        .containsExactly(PVC, POD);
  }

  @Test
  void continuesAfterACrashBetweenPvcAndPod() {
    TestCluster cluster = lost(enabled(PvcFixtures.local(3, "local", false)));

    assertThat(targets(cluster.withObject(PvcFixtures.terminating(pvc(cluster)))))
        .containsExactly(POD);
  }

  @Test
  void pendingPodGetsANewLocalPvc() {
    assertThat(targets(pending("local"))).containsExactly(PVC, POD);
  }

  @Test
  void pendingPodKeepsAPvcOfAnUnlistedClass() {
    TestCluster cluster = node(pending("other"), State.UNREACHABLE, true);

    assertThat(ScaleDowns.next(cluster, LONG)).isEmpty();
    assertThat(ready(cluster)).contains("Kubernetes node c");
    assertThat(cluster.status().problems().toString())
        .contains("localStorageClasses", "pvc/" + PVC);
  }

  @Test
  void ignoredPendingPodsKeepThePvcsWithTheOnlyReplicas() {
    JsonObject spec = PvcFixtures.local(4, "local", false).document();
    JsonObject racks = spec.map("rackConfig").with("maxIgnorablePods", JsonValue.of(2));
    TestCluster cluster = pending(ClusterSpec.read(spec.with("rackConfig", racks)));
    cluster.addPod("demo-0-3", 0, TestCluster.KEY).server(ServerContainerState.ABSENT);
    Optional<Instant> since = Optional.of(cluster.now());
    health(
        cluster,
        new Reading.Known<>(new KubernetesNodeHealth("c", State.UNREACHABLE, since, true)));

    assertThat(targets(cluster.joined("AB2"))).isEmpty();
    assertThat(blocked(cluster)).isEqualTo("RecordsOnLostNode");
  }

  @Test
  void finalizerIsReportedInsteadOfRepeatingTheDelete() {
    TestCluster cluster = lost(enabled(TestCluster.spec(3)));
    assertThat(targets(cluster)).containsExactly(POD);

    cluster.pod(POD).forceDeleted();

    assertThat(targets(cluster)).isEmpty();
    assertThat(blocked(cluster)).isEqualTo("PodTerminating");
  }

  @Test
  void replicationFactorThatWaitsForThePodDoesNotBlockItsReplacement() {
    TestCluster cluster = lost(enabled(TestCluster.spec(3)));

    assertThat(
            targets(
                cluster.withUnappliedSpec(TestCluster.withReplicationFactor(cluster.spec(), 3))))
        .containsExactly(POD);
  }

  private static TestCluster pending(String storageClass) {
    return pending(PvcFixtures.local(3, storageClass, false));
  }

  private static TestCluster pending(ClusterSpec local) {
    TestCluster cluster = lost(enabled(local));
    ObservedObject pvc = pvc(cluster);
    JsonObject spec = pvc.body().map("spec").with("volumeName", JsonValue.of("pv-2"));
    cluster.withObject(PvcFixtures.withBody(pvc, pvc.body().with("spec", spec)));
    cluster.addPod(POD, 0, TestCluster.KEY).server(ServerContainerState.ABSENT);
    return cluster;
  }

  private static ObservedObject pvc(TestCluster cluster) {
    return cluster.observed().object(ObjectNames.pvc("data", POD)).orElseThrow();
  }

  private static List<String> targets(TestCluster cluster) {
    return ScaleDowns.next(cluster, LONG).stream().map(step -> step.target().name()).toList();
  }

  private static String blocked(TestCluster cluster) {
    return cluster.status().trueCondition(ConditionType.DISRUPTION_BLOCKED).orElseThrow().reason();
  }

  private static String ready(TestCluster cluster) {
    return cluster.status().condition(ConditionType.READY).orElseThrow().message();
  }

  private static ClusterSpec enabled(ClusterSpec spec) {
    return ClusterSpec.read(
        spec.document().with("lifecycle", JsonObject.of("replaceLostPodsAfter", "5m")));
  }

  /** Kubernetes node c is unreachable, and the other servers have formed a new cluster. */
  private static TestCluster lost(ClusterSpec spec) {
    TestCluster cluster = TestCluster.stable(spec).withPvcs();
    cluster.pod(POD).on("c").server(ServerContainerState.UNKNOWN);
    return node(cluster.joined("AB1"), State.UNREACHABLE, false);
  }

  private static TestCluster node(TestCluster cluster, State state, boolean outOfService) {
    return health(
        cluster,
        new Reading.Known<>(new KubernetesNodeHealth("c", state, Optional.empty(), outOfService)));
  }

  private static TestCluster health(TestCluster cluster, Reading<KubernetesNodeHealth> health) {
    return cluster.withUnwatched(
        new UnwatchedResources(
            new TreeMap<>(),
            new Reading.Unknown<>("not queried"),
            new TreeMap<>(),
            Map.of(),
            new Reading.Unknown<>("not queried"),
            new TreeMap<>(Map.of("c", health)),
            new TreeMap<>(Map.of("pv-2", "c"))));
  }
}
