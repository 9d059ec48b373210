package io.acko.domain.disruption;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.TestCluster;
import io.acko.domain.disruption.checks.DisruptionGuard;
import io.acko.domain.disruption.checks.FailedSafetyCheck;
import io.acko.domain.disruption.checks.SafetyCheck;
import io.acko.domain.disruption.checks.SafetyResult;
import io.acko.domain.disruption.facts.DisruptionRequest;
import io.acko.domain.disruption.tracking.DisruptionStateTracker;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.KubernetesNodeHealth;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.state.topology.RackTopology;
import io.acko.domain.status.DisruptionState;
import io.acko.domain.status.RestartReason;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/**
 * Situations in which exactly one check blocks a disruption. {@link SafetyCheckMutationTest}
 * requires one for every check, here or in another test of this package.
 */
class SoleBlockerTest {
  private static final String TARGET = "demo-0-2";
  private static final String OTHER = "demo-0-1";
  private static final DisruptionRequest RESTART =
      DisruptionRequest.restart(List.of(TARGET), RestartReason.CONFIG_CHANGED);
  private static final DisruptionRequest REPAIR =
      DisruptionRequest.repair(TARGET, RestartReason.CONFIG_CHANGED);
  private static final DisruptionRequest REPLACE_LOST_POD =
      DisruptionRequest.repair(TARGET, RestartReason.NODE_LOST);

  @Test
  void restartWaitsForJoiningPod() {
    TestCluster cluster = TestCluster.stable(3);
    cluster.withSpec(TestCluster.changed(cluster.spec())).pod(OTHER).joining();

    assertBlockedOnlyBy(SafetyCheck.OTHER_PODS_READY, cluster, RESTART);
  }

  @Test
  void restartWithoutRoomWaitsUntilEveryPodIsToldToHold() {
    TestCluster cluster =
        TestCluster.stable(3)
            .withAgents()
            .reporting("namespace/test/data_used_pct", "55")
            .toldToHold(Duration.ofMinutes(5));
    cluster.pod(OTHER).toldToHold(Duration.ZERO);

    assertBlockedOnlyBy(SafetyCheck.HOLD_PREPARED, cluster, RESTART);
  }

  @Test
  void restartWaitsUntilTheOtherNodesHaveTheLowerMinimum() {
    TestCluster cluster = TestCluster.stable(3);
    cluster.pod(OTHER).responses().set("service/min-cluster-size", "3");

    assertBlockedOnlyBy(SafetyCheck.MINIMUM_LOWERED, cluster, RESTART);
  }

  /** The forecast needs the counts too, but only those of the namespaces in the spec. */
  @Test
  void scaleDownWaitsForTheRecordCountOfARemovedNamespace() {
    JsonObject renamed =
        Doc.of(
            "{aerospikeConfig: {namespaces: [{name: other, storage-engine: {type: memory, data-size: 1G}}]}}");
    TestCluster cluster = TestCluster.stable(3);
    cluster.withUnappliedSpec(ClusterSpec.read(Clusters.spec(2).document().overlaidBy(renamed)));
    cluster.allowDataLoss("test");
    cluster.pod(OTHER).responses().set("namespace/test/master_objects", "unknown");

    assertBlockedOnlyBy(
        SafetyCheck.RECORDS_COUNTED, cluster, DisruptionRequest.scaleDown("demo-0", 3, TARGET));
  }

  @Test
  void healthySingleNodeIsNotRepaired() {
    TestCluster cluster = TestCluster.stable(1);
    cluster.withSpec(TestCluster.changed(cluster.spec())).allowDataLoss("test");
    DisruptionRequest repair = DisruptionRequest.repair("demo-0-0", RestartReason.CONFIG_CHANGED);
    assertBlockedOnlyBy(SafetyCheck.TARGET_UNHEALTHY, cluster, repair);
  }

  @Test
  void restartWaitsForSidecarOfUpdatedPod() {
    TestCluster cluster = TestCluster.stable(3);
    cluster.pod(OTHER).withUnreadySidecar();

    assertBlockedOnlyBy(SafetyCheck.UPDATED_PODS_READY, cluster, RESTART);
  }

  @Test
  void restartWaitsUntilScaledDownPodIsGone() {
    TestCluster cluster = TestCluster.stable(3);
    cluster.addPod("demo-0-3", 0, TestCluster.KEY).server(ServerContainerState.ENDED).terminating();

    assertBlockedOnlyBy(SafetyCheck.REMOVED_PODS_GONE, cluster, RESTART);
  }

  @Test
  void restartWaitsUntilNodesNoticeReplacedPod() {
    TestCluster cluster = TestCluster.stable(Clusters.spec(3), 3);
    cluster.addPod(OTHER, 0, TestCluster.KEY);

    assertBlockedOnlyBy(SafetyCheck.KEY_CHANGED, cluster, RESTART);
  }

  @Test
  void secondRestartWaitsForCanaryApproval() {
    TestCluster cluster = stable(Clusters.spec(3), "{lifecycle: {canary: true}}");
    cluster.withSpec(TestCluster.changed(cluster.spec())).addPod(OTHER, 0, "5EEE");

    assertBlockedOnlyBy(
        SafetyCheck.CANARY_APPROVED, cluster.joined("5EEE").withHistoryUpdated(), RESTART);
  }

  @Test
  void restartThatLeftPodOutdatedIsNotRepeated() {
    TestCluster cluster = TestCluster.stable(3);
    cluster.withSpec(TestCluster.changed(cluster.spec()));
    ObservedPod pod = cluster.observed().pod(TARGET).orElseThrow();
    setUpdateRevision(cluster, pod.revision().name().orElseThrow());
    changeState(
        cluster,
        state -> state.withIneffectiveRestarts(new TreeMap<>(Map.of(pod.uid().text(), TARGET))));

    assertBlockedOnlyBy(SafetyCheck.RESTART_EFFECTIVE, cluster, RESTART);
  }

  @Test
  void podWithWritesThatAFullNodeHasRejectedKeepsItsEmptyDir() {
    TestCluster cluster =
        stable(
            Clusters.persistent(3),
            "{storage: {volumes: [{name: data, source: {emptyDir: {}},"
                + " aerospike: {path: /opt/aerospike/data}}]}}");
    cluster.pod(TARGET).down("CrashLoopBackOff");
    cluster.joined("5EEE").withSpec(TestCluster.changed(cluster.spec()));
    var full = Map.of("test", List.of(cluster.observed().pod(OTHER).orElseThrow().uid()));
    changeState(cluster, state -> state.withOutOfBlocks(new TreeMap<>(full)));

    assertBlockedOnlyBy(SafetyCheck.LAST_COPY_KEPT, cluster, REPAIR);
  }

  @Test
  void isolatedNodeWithRecordsInMemoryIsNotReplaced() {
    TestCluster cluster = TestCluster.stable(3);
    cluster.pod(TARGET).server(ServerContainerState.RUNNING);
    cluster.operatorState(
        DisruptionStateTracker.update(cluster.observed(), cluster.now()).operatorState());
    cluster.joined("5EEE").withSpec(TestCluster.changed(cluster.spec()));
    for (String pod : cluster.podNames()) {
      cluster.pod(pod).responses().set("cluster-stable", "ERROR:7:cluster not specified size");
    }
    cluster
        .pod(TARGET)
        .server(ServerContainerState.READY)
        .responses()
        .set("statistics/cluster_size", "1")
        .set("statistics/cluster_key", "A10E")
        .set("namespace/test/master_objects", "13");

    assertBlockedOnlyBy(SafetyCheck.ISOLATED_NODE_EMPTY, cluster, REPAIR);

    cluster.pod(TARGET).server(ServerContainerState.RUNNING).timingOut();

    assertBlockedOnlyBy(SafetyCheck.ISOLATED_NODE_EMPTY, cluster, REPAIR);
  }

  @Test
  void lostPodThatMayWriteToItsPvcIsNotReplaced() {
    TestCluster cluster = withLostTarget(Clusters.persistent(3));

    assertBlockedOnlyBy(SafetyCheck.VOLUMES_EXCLUSIVE, cluster, REPLACE_LOST_POD);
  }

  @Test
  void podLostBeforeItsNamespaceWasOnAllPodsIsNotReplaced() {
    TestCluster cluster = withLostTarget(Clusters.spec(3));
    changeState(cluster, state -> state.withNamespaces(new TreeMap<>()));

    assertBlockedOnlyBy(SafetyCheck.WAS_REPLICATED, cluster, REPLACE_LOST_POD);
  }

  @Test
  void singleNodeBesideIgnoredPodDoesNotHibernate() {
    TestCluster cluster =
        stable(Clusters.persistent(2), "{rackConfig: {racks: [{id: 1}], maxIgnorablePods: 1}}");
    cluster.pod("demo-1-1").server(ServerContainerState.ABSENT);
    cluster.joined("5EEE");

    assertBlockedOnlyBy(SafetyCheck.MIN_TWO_NODES, cluster, hibernation(cluster));
  }

  @Test
  void recordsInMemoryBlockHibernation() {
    TestCluster cluster = TestCluster.stable(3);

    assertBlockedOnlyBy(SafetyCheck.DATA_PERSISTED, cluster, hibernation(cluster));
  }

  @Test
  void metadataOutsidePvcBlocksHibernation() {
    TestCluster cluster = TestCluster.stable(Clusters.persistent(3));
    cluster.pod(OTHER).mounts(new ObservedPod.Mount("/opt/aerospike/data", "data", ""));

    assertBlockedOnlyBy(SafetyCheck.METADATA_PERSISTED, cluster, hibernation(cluster));
  }

  /** At the resume, the servers would drop the records that expire before the cutoff. */
  @Test
  void cutoffOfAnEarlierEvictionBlocksHibernation() {
    TestCluster cluster =
        TestCluster.stable(Clusters.persistent(3))
            .reporting("namespace/test/smd_evict_void_time", "900000000")
            .later(Duration.ofMinutes(10));

    assertBlockedOnlyBy(SafetyCheck.NO_RECORDS_EVICTED, cluster, hibernation(cluster));
  }

  /** The servers would resume with files of 4 GiB, in which their records would stop writes. */
  @Test
  void recordsThatWouldNotFitAtTheResumeBlockHibernation() {
    TestCluster cluster =
        TestCluster.stable(Clusters.persistent(3))
            .reporting("namespace/test/storage-engine", "device")
            .reporting("namespace/test/storage-engine.file[0]", "/opt/aerospike/data/test.dat")
            .reporting("namespace/test/storage-engine.filesize", String.valueOf(8L << 30))
            .reporting("namespace/test/storage-engine.file[0].free_wblocks", "600")
            .reporting("namespace/test/data_used_pct", "40")
            .later(Duration.ofMinutes(10));

    assertBlockedOnlyBy(SafetyCheck.ENOUGH_CAPACITY, cluster, hibernation(cluster));
  }

  @Test
  void unknownUsageBlocksHibernation() {
    TestCluster cluster = TestCluster.stable(Clusters.persistent(3));
    cluster.pod(OTHER).responses().set("namespace/test/data_used_bytes", "unknown");

    assertBlockedOnlyBy(SafetyCheck.USAGE_KNOWN, cluster, hibernation(cluster));
  }

  private static void assertBlockedOnlyBy(
      SafetyCheck check, TestCluster cluster, DisruptionRequest request) {
    SafetyResult result = DisruptionGuard.check(cluster.safety(), request);
    assertThat(result)
        .isInstanceOfSatisfying(
            SafetyResult.Unsafe.class,
            unsafe ->
                assertThat(unsafe.blockers())
                    .extracting(FailedSafetyCheck::check)
                    .containsOnly(check));
  }

  private static DisruptionRequest hibernation(TestCluster cluster) {
    return DisruptionRequest.hibernate(cluster.podNames());
  }

  private static TestCluster stable(ClusterSpec spec, String overlay) {
    return TestCluster.stable(ClusterSpec.read(spec.document().overlaidBy(Doc.of(overlay))));
  }

  private static TestCluster withLostTarget(ClusterSpec spec) {
    TestCluster cluster = stable(spec, "{lifecycle: {replaceLostPodsAfter: 5m}}").withPvcs();
    cluster.pod(TARGET).on("c").server(ServerContainerState.UNKNOWN);
    Degradation.node(cluster.joined("5EEE"), KubernetesNodeHealth.State.UNREACHABLE, cluster.now());
    return cluster.later(Duration.ofMinutes(10));
  }

  private static void changeState(TestCluster cluster, UnaryOperator<DisruptionState> change) {
    cluster.operatorState(cluster.operatorState().withDisruption(change));
  }

  private static void setUpdateRevision(TestCluster cluster, String revision) {
    ObservedObject set = RackTopology.of(cluster.observed()).statefulSets().getFirst().object();
    JsonObject body = set.body().with("status", JsonObject.of("updateRevision", revision));
    cluster.withObject(
        new ObservedObject(set.ref(), set.uid(), set.version(), set.owner(), false, body));
  }
}
