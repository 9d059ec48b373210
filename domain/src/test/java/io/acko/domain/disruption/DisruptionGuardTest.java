package io.acko.domain.disruption;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.FullText;
import io.acko.domain.TestCluster;
import io.acko.domain.disruption.checks.DisruptionGuard;
import io.acko.domain.disruption.checks.FailedSafetyCheck;
import io.acko.domain.disruption.checks.SafetyCheck;
import io.acko.domain.disruption.checks.SafetyResult;
import io.acko.domain.disruption.facts.DataLossOverride;
import io.acko.domain.disruption.facts.DisruptionRequest;
import io.acko.domain.failure.Obstacle;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.Disruption;
import io.acko.domain.status.DisruptionType;
import io.acko.domain.status.LostNode;
import io.acko.domain.status.PersistedOperatorState;
import io.acko.domain.status.RestartReason;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class DisruptionGuardTest {
  private static final DisruptionRequest LAST_RESTARTS = restart("demo-0-2");

  private static DisruptionRequest restart(String... pods) {
    return DisruptionRequest.restart(List.of(pods), RestartReason.CONFIG_CHANGED);
  }

  private static DisruptionRequest repair(String pod) {
    return DisruptionRequest.repair(pod, RestartReason.CONFIG_CHANGED);
  }

  private static SafetyResult examine(TestCluster cluster, DisruptionRequest request) {
    return DisruptionGuard.check(cluster.safety(), request);
  }

  /** Both would be orphans, and each would only report a size mismatch. */
  @Test
  void namesBothPodsWithDuplicateNodeId() {
    TestCluster cluster = TestCluster.stable(3);
    cluster.pod("demo-0-0").responses().set("node", "A1");
    cluster.pod("demo-0-1").responses().set("node", "A1");
    SafetyResult state = DisruptionGuard.checkStable(cluster.safety());
    assertThat(((SafetyResult.Unsafe) state).blockers().getFirst())
        .isEqualTo(
            new FailedSafetyCheck(
                SafetyCheck.NODE_IDS_UNIQUE,
                Obstacle.of("demo-0-0 and demo-0-1 have the same node-id A1")));
  }

  private static List<SafetyCheck> against(TestCluster cluster, DisruptionRequest request) {
    return examine(cluster, request) instanceof SafetyResult.Unsafe(List<FailedSafetyCheck> found)
        ? found.stream().map(FailedSafetyCheck::check).distinct().toList()
        : List.of();
  }

  private static String text(TestCluster cluster, DisruptionRequest request) {
    return examine(cluster, request) instanceof SafetyResult.Unsafe(List<FailedSafetyCheck> found)
        ? found.stream().map(one -> FullText.of(one.obstacle())).toList().toString()
        : "";
  }

  /** Different replication factors cause the stall, and no info command ends it. */
  @Test
  void explainsHowToResumeStalledMigrations() {
    TestCluster cluster = TestCluster.stable(3);
    cluster.pod("demo-0-0").responses().set("statistics/migrate_allowed", "false");
    assertThat(text(cluster, LAST_RESTARTS)).doesNotContain("kubectl delete pod");

    cluster
        .podNames()
        .forEach(pod -> cluster.pod(pod).responses().set("statistics/migrate_allowed", "false"));
    assertThat(text(cluster, LAST_RESTARTS))
        .contains("different replication factors", "makes them rejoin");
  }

  @Test
  void rejectsOldClusterKeyAfterNodeLeft() {
    TestCluster cluster = TestCluster.stable(3);
    LostNode left = new LostNode(new Uid("uid-demo-0-1"), TestCluster.KEY, Clusters.NOON, false);
    cluster.operatorState(
        cluster
            .operatorState()
            .withDisruption(state -> state.withLostNodes(Map.of("demo-0-1", left))));
    cluster.addPod("demo-0-1", 0, TestCluster.KEY);
    assertThat(against(cluster, LAST_RESTARTS)).contains(SafetyCheck.KEY_CHANGED);
    assertThat(text(cluster, LAST_RESTARTS)).contains("key has not changed since demo-0-1 left");

    cluster.joined("5EEE");
    assertThat(against(cluster, LAST_RESTARTS)).doesNotContain(SafetyCheck.KEY_CHANGED);
  }

  /** The pod had joined before the key was read; only the pod cache was stale. */
  @Test
  void replacementOfUnreadyPodNeedsNoNewKey() {
    TestCluster cluster = TestCluster.stable(3);
    Disruption repair =
        new Disruption(
            new DisruptionType.Repair(RestartReason.POD_SPEC_CHANGED),
            new TreeMap<>(Map.of("demo-0-1", new Uid("one that is gone"))),
            false,
            TestCluster.KEY,
            Clusters.NOON,
            Disruption.Stage.STARTED);
    cluster.operatorState(
        cluster.operatorState().withJournal(journal -> journal.withRecorded(repair)));
    assertThat(against(cluster, LAST_RESTARTS)).doesNotContain(SafetyCheck.KEY_CHANGED);

    cluster.pod("demo-0-1").down("starting");
    assertThat(against(cluster, LAST_RESTARTS)).contains(SafetyCheck.KEY_CHANGED);
  }

  @Test
  void ignoresZeroCountersBeforeRebalance() {
    TestCluster cluster = TestCluster.stable(3);
    cluster.pod("demo-0-0").responses().set("statistics/migrate_allowed", "false");
    assertThat(against(cluster, LAST_RESTARTS)).containsExactly(SafetyCheck.REBALANCED);
  }

  @Test
  void blocksSplitCluster() {
    TestCluster cluster = TestCluster.stable(3);
    cluster
        .pod("demo-0-0")
        .responses()
        .set("statistics/cluster_key", "AAAA")
        .set("cluster-stable", "AAAA");
    assertThat(against(cluster, LAST_RESTARTS)).contains(SafetyCheck.SAME_CLUSTER_KEY);
  }

  @Test
  void singleReplicaRequiresOverrideForNamespace() {
    String engine = "storage-engine: {type: memory, data-size: 1073741824}";
    JsonObject both =
        Doc.of(
            "{aerospikeConfig: {namespaces: [{name: test, replication-factor: 2, "
                + engine
                + "}, {name: cache, replication-factor: 1, "
                + engine
                + "}]}}");
    TestCluster cluster =
        TestCluster.stable(ClusterSpec.read(Clusters.specDocument(3).overlaidBy(both)));
    cluster.podNames().forEach(pod -> cluster.pod(pod).responses().namespace("cache", 3));
    cluster
        .podNames()
        .forEach(
            pod ->
                cluster
                    .pod(pod)
                    .responses()
                    .set("namespaces", "test;cache")
                    .set("namespace/cache/replication-factor", "1")
                    .set("namespace/cache/effective_replication_factor", "1"));
    assertThat(against(cluster, LAST_RESTARTS)).containsExactly(SafetyCheck.REPLICA_AVAILABLE);
    assertThat(text(cluster, LAST_RESTARTS))
        .contains("namespace cache has replication factor 1")
        .contains(DataLossOverride.ANNOTATION)
        .doesNotContain("namespace test");
    TestCluster waiting = cluster.copy();
    waiting.pod("demo-0-0").down("starting");
    assertThat(text(waiting, LAST_RESTARTS))
        .as("consent would not end the wait for another pod")
        .contains("namespace cache has replication factor 1")
        .doesNotContain(DataLossOverride.ANNOTATION);

    cluster.allowDataLoss("test, orders");
    assertThat(against(cluster, LAST_RESTARTS)).containsExactly(SafetyCheck.REPLICA_AVAILABLE);
    cluster.allowDataLoss("cache");
    assertThat(examine(cluster, LAST_RESTARTS)).isInstanceOf(SafetyResult.Safe.class);
  }

  @Test
  void overrideDoesNotCoverLaterNamespace() {
    DataLossOverride override =
        DataLossOverride.of(TestCluster.stable(3).allowDataLoss("cache, ").observed().resource());
    assertThat(override.covers("cache", DataLossOverride.Loss.RECORDS)).isTrue();
    assertThat(override.covers("cache2", DataLossOverride.Loss.RECORDS)).isFalse();
    assertThat(override.covers("", DataLossOverride.Loss.RECORDS)).isFalse();
    assertThat(override.covers("*", DataLossOverride.Loss.RECORDS)).isFalse();
  }

  @Test
  void batchOfTwoRequiresThreeReplicas() {
    TestCluster cluster =
        TestCluster.stable(TestCluster.withReplicationFactor(Clusters.spec(4), 3));
    DisruptionRequest both = restart("demo-0-2", "demo-0-3");
    assertThat(against(cluster, both)).contains(SafetyCheck.REPLICA_AVAILABLE);
    cluster
        .podNames()
        .forEach(
            pod ->
                cluster
                    .pod(pod)
                    .responses()
                    .set("namespace/test/replication-factor", "3")
                    .set("namespace/test/effective_replication_factor", "3"));
    assertThat(examine(cluster.withHistoryUpdated(), both)).isInstanceOf(SafetyResult.Safe.class);
  }

  @Test
  void maintenanceWindowBlocksRestartsButNotRepairs() {
    JsonObject window =
        JsonObject.build()
            .put("days", JsonArray.ofTexts(List.of("Sat", "Sun")))
            .put("start", "22:00")
            .put("duration", "4h")
            .build();
    ClusterSpec spec =
        ClusterSpec.read(Clusters.specDocument(3).with("maintenanceWindows", JsonArray.of(window)));
    // Noon is on a Monday; the window of Sunday is open until two at night.
    TestCluster cluster = TestCluster.stable(spec);
    assertThat(against(cluster, LAST_RESTARTS)).containsExactly(SafetyCheck.IN_MAINTENANCE_WINDOW);
    assertThat(examine(cluster, LAST_RESTARTS).toString())
        .contains("the next maintenance window opens at 2026-06-06T22:00:00Z")
        .doesNotContain("drained");
    TestCluster outdated = TestCluster.stable(spec);
    outdated.withSpec(TestCluster.changed(spec));
    assertThat(examine(outdated, LAST_RESTARTS).toString())
        .contains("a pod that is drained meanwhile returns with the new revision");
    cluster.later(Duration.ofHours(-11));
    assertThat(examine(cluster, LAST_RESTARTS)).isInstanceOf(SafetyResult.Safe.class);

    TestCluster broken = TestCluster.stable(spec);
    broken.pod("demo-0-2").down("CrashLoopBackOff");
    broken.joined("5EEE").withSpec(TestCluster.changed(spec));
    assertThat(examine(broken, repair("demo-0-2"))).isInstanceOf(SafetyResult.Safe.class);
  }

  @Test
  void neverReplacesUpToDatePodForBeingUnready() {
    for (ServerContainerState state : ServerContainerState.values()) {
      TestCluster cluster = TestCluster.stable(3);
      cluster.pod("demo-0-2").server(state);
      cluster.joined("5EEE");
      assertThat(against(cluster, repair("demo-0-2")))
          .as("%s", state)
          .contains(SafetyCheck.TARGET_OUTDATED);
    }
  }

  @Test
  void replacesUnreadyPodWhenOthersAreStable() {
    TestCluster cluster = TestCluster.stable(3);
    cluster.pod("demo-0-2").server(ServerContainerState.RUNNING);
    cluster.joined("5EEE").withSpec(TestCluster.changed(cluster.spec()));
    assertThat(examine(cluster, repair("demo-0-2"))).isEqualTo(new SafetyResult.Safe("5EEE"));
  }

  @Test
  void blocksRepairWhenLossesReachReplicationFactor() {
    TestCluster cluster = TestCluster.stable(4);
    cluster.pod("demo-0-2").server(ServerContainerState.RUNNING);
    cluster.joined("5EEE").withSpec(TestCluster.changed(cluster.spec()));
    LostNode left = new LostNode(new Uid("old"), TestCluster.KEY, Clusters.NOON, false);
    cluster.operatorState(
        cluster
            .operatorState()
            .withDisruption(state -> state.withLostNodes(Map.of("demo-0-2", left))));
    assertThat(examine(cluster, repair("demo-0-2"))).isInstanceOf(SafetyResult.Safe.class);
    cluster.operatorState(
        cluster
            .operatorState()
            .withDisruption(state -> state.withLostNodes(Map.of("demo-0-1", left))));
    assertThat(against(cluster, repair("demo-0-2")))
        .containsExactly(SafetyCheck.LOSSES_BELOW_REPLICATION_FACTOR);
  }

  @Test
  void replacesUnreadyPodThatIsStillMember() {
    TestCluster cluster = TestCluster.stable(3);
    cluster.pod("demo-0-2").server(ServerContainerState.RUNNING);
    cluster.withSpec(TestCluster.changed(cluster.spec()));
    assertThat(examine(cluster, repair("demo-0-2"))).isInstanceOf(SafetyResult.Safe.class);

    // It was queried but is no longer a member.
    cluster.joined("5EEE");
    for (String pod : List.of("demo-0-0", "demo-0-1")) {
      cluster.pod(pod).responses().set("cluster-stable", "ERROR:7:cluster not specified size");
    }
    assertThat(examine(cluster, repair("demo-0-2"))).isInstanceOf(SafetyResult.Safe.class);

    cluster.pod("demo-0-0").responses().set("cluster-stable", "ERROR:7:unstable cluster");
    assertThat(against(cluster, repair("demo-0-2"))).containsExactly(SafetyCheck.STABLE);
  }

  @Test
  void blocksRepairOfRunningServerWithoutStableHistory() {
    TestCluster cluster = TestCluster.stable(3);
    cluster.pod("demo-0-2").server(ServerContainerState.RUNNING);
    cluster.joined("5EEE");
    cluster
        .operatorState(PersistedOperatorState.EMPTY)
        .status(applied(cluster))
        .withSpec(TestCluster.changed(cluster.spec()));
    assertThat(against(cluster, repair("demo-0-2")))
        .containsExactly(SafetyCheck.LOSS_HISTORY_KNOWN);
  }

  @Test
  void clusterWithRecordsIsNotNewAfterStatusLoss() {
    TestCluster cluster = TestCluster.stable(3);
    cluster.pod("demo-0-2").server(ServerContainerState.RUNNING);
    cluster.joined("5EEE");
    cluster
        .operatorState(PersistedOperatorState.EMPTY)
        .withSpec(TestCluster.changed(cluster.spec()));
    assertThat(against(cluster, repair("demo-0-2")))
        .containsExactly(SafetyCheck.LOSS_HISTORY_KNOWN);
    for (String pod : List.of("demo-0-0", "demo-0-1")) {
      cluster.pod(pod).responses().set("namespace/test/master_objects", "0");
    }
    assertThat(against(cluster, repair("demo-0-2")))
        .containsExactly(SafetyCheck.LOSS_HISTORY_KNOWN);
    cluster.pod("demo-0-2").down("CrashLoopBackOff");
    assertThat(examine(cluster, repair("demo-0-2"))).isInstanceOf(SafetyResult.Safe.class);
  }

  /** The status after a takeover: ACKO has applied the spec once. */
  private static io.acko.domain.status.ClusterStatus applied(TestCluster cluster) {
    return io.acko.domain.Statuses.applied(cluster.status(), cluster.spec().document());
  }

  @Test
  void replacesDeadPodRegardlessOfClusterHealth() {
    TestCluster cluster = TestCluster.stable(3);
    cluster.podNames().forEach(pod -> cluster.pod(pod).down("CrashLoopBackOff"));
    cluster.withSpec(TestCluster.changed(cluster.spec()));
    for (String pod : cluster.podNames()) {
      assertThat(examine(cluster, repair(pod))).isEqualTo(new SafetyResult.Safe(""));
    }
    cluster.pod("demo-0-1").server(ServerContainerState.UNKNOWN);
    assertThat(examine(cluster, repair("demo-0-0"))).isInstanceOf(SafetyResult.Safe.class);
    assertThat(examine(cluster, repair("demo-0-1"))).isInstanceOf(SafetyResult.Unsafe.class);
  }

  @Test
  void emptyDirDataBlocksReplacement() {
    TestCluster cluster = downWithAnEmptyDirectoryAt("/opt/aerospike/data");
    assertThat(against(cluster, repair("demo-0-1")))
        .contains(SafetyCheck.LAST_COPY_KEPT, SafetyCheck.OTHER_PODS_READY);
    cluster.operatorState(PersistedOperatorState.EMPTY);
    assertThat(examine(cluster, repair("demo-0-1"))).isInstanceOf(SafetyResult.Safe.class);
  }

  @Test
  void emptyDirWithoutDataDoesNotBlock() {
    for (String elsewhere : List.of("/opt/aerospike/work", "/opt/aerospike/data2")) {
      TestCluster cluster = downWithAnEmptyDirectoryAt(elsewhere);
      ClusterSpec running = withAnEmptyDirectoryAt(elsewhere);
      cluster.status(cluster.status().withAppliedSpec(running.document()));

      assertThat(examine(cluster, repair("demo-0-1")))
          .as(elsewhere)
          .isInstanceOf(SafetyResult.Safe.class);
    }
  }

  private static ClusterSpec withAnEmptyDirectoryAt(String path) {
    JsonObject engine =
        JsonObject.build()
            .put("type", "device")
            .put("file", "/opt/aerospike/data/test.dat")
            .put("filesize", 1_073_741_824L)
            .build();
    JsonObject config = Clusters.config();
    JsonObject namespace =
        config.list("namespaces").maps().getFirst().with("storage-engine", engine);
    JsonObject volume =
        JsonObject.build()
            .put("name", "scratch")
            .put("source", JsonObject.build().put("emptyDir", JsonObject.EMPTY).build())
            .put("aerospike", JsonObject.build().put("path", path).build())
            .build();
    JsonObject pvc =
        Doc.of(
            "{name: all, source: {persistentVolume: {size: 4Gi}}, aerospike: {path: /opt/aerospike}}");
    return ClusterSpec.read(
        Clusters.specDocument(3)
            .with("aerospikeConfig", config.with("namespaces", JsonArray.of(namespace)))
            .with("storage", JsonObject.build().put("volumes", JsonArray.of(pvc, volume)).build()));
  }

  private static TestCluster downWithAnEmptyDirectoryAt(String path) {
    ClusterSpec spec = withAnEmptyDirectoryAt(path);
    TestCluster cluster = TestCluster.stable(spec);
    cluster.podNames().forEach(pod -> cluster.pod(pod).down("CrashLoopBackOff"));
    return cluster.withSpec(TestCluster.changed(spec));
  }

  @ParameterizedTest
  @EnumSource(names = {"ENDED", "ABSENT"})
  void replacesPodsOfClusterThatNeverFormed(ServerContainerState state) {
    assertThat(examine(neverWhole(state), repair("demo-0-2")))
        .isInstanceOf(SafetyResult.Safe.class);
  }

  /** Clients can write to a server whose probe fails, before the other nodes have started. */
  @ParameterizedTest
  @EnumSource(names = {"RUNNING", "UNKNOWN"})
  void protectsServerThatMayHaveFirstWrites(ServerContainerState state) {
    TestCluster cluster = neverWhole(state);
    assertThat(against(cluster, repair("demo-0-2"))).contains(SafetyCheck.LOSS_HISTORY_KNOWN);
    cluster.accept(DataLossOverride.Loss.onlyOn(List.of("demo-0-2")), "test");
    assertThat(examine(cluster, repair("demo-0-2"))).isInstanceOf(SafetyResult.Safe.class);
  }

  private static TestCluster neverWhole(ServerContainerState state) {
    TestCluster cluster = TestCluster.fresh(TestCluster.spec(3));
    cluster.podNames().forEach(pod -> cluster.pod(pod).server(state));
    return cluster.withSpec(TestCluster.changed(cluster.spec()));
  }

  @Test
  void ignoresAtMostMaxIgnorablePods() {
    for (int ignorable = 0; ignorable <= 3; ignorable++) {
      for (int waiting = 0; waiting <= 3; waiting++) {
        TestCluster cluster = TestCluster.stable(ignoring(4, JsonValue.of(ignorable)));
        for (int i = 0; i < waiting; i++) {
          cluster.pod("demo-1-" + i).server(ServerContainerState.ABSENT);
        }
        cluster.joined("5EEE").withHistoryUpdated();
        boolean open = examine(cluster, restart("demo-1-3")) instanceof SafetyResult.Safe;
        // A single node proves nothing, however many pods may be ignored.
        assertThat(open)
            .as("%d waiting, %d ignorable", waiting, ignorable)
            .isEqualTo(waiting <= ignorable && waiting < 3);
      }
    }
  }

  @Test
  void scaleDownKeepsMinClusterSize() {
    JsonObject config = Clusters.config();
    JsonObject service = config.map("service").with("min-cluster-size", JsonValue.of(3));
    JsonObject desired =
        Clusters.specDocument(3).with("aerospikeConfig", config.with("service", service));
    TestCluster cluster = TestCluster.stable(ClusterSpec.read(desired));
    assertThat(against(cluster, DisruptionRequest.scaleDown("demo-0", 3, "demo-0-2")))
        .containsExactly(SafetyCheck.ENOUGH_NODES);
  }

  @Test
  void scaleDownKeepsEnoughNodesForReplicas() {
    TestCluster cluster = TestCluster.stable(3);
    cluster
        .podNames()
        .forEach(
            pod ->
                cluster
                    .pod(pod)
                    .responses()
                    .set("namespace/test/replication-factor", "3")
                    .set("namespace/test/effective_replication_factor", "3"));
    cluster.withUnappliedSpec(TestCluster.withReplicationFactor(cluster.spec(), 3));
    assertThat(against(cluster, DisruptionRequest.scaleDown("demo-0", 3, "demo-0-2")))
        .containsExactly(SafetyCheck.ENOUGH_NODES);
  }

  @Test
  void emptyNodeThatStallsAloneIsNotReplacedWhileOthersAreUnready() {
    TestCluster cluster = TestCluster.stable(3);
    cluster.pod("demo-0-1").joining();
    cluster
        .pod("demo-0-2")
        .responses()
        .set("statistics/cluster_size", "1")
        .set("statistics/migrate_allowed", "false")
        .set("statistics/cluster_key", "A10E")
        .set("namespace/test/master_objects", "0");

    assertThat(examine(cluster, repair("demo-0-2"))).isInstanceOf(SafetyResult.Unsafe.class);
  }

  @Test
  void repairsOnlyOrphansAmongUpToDatePods() {
    TestCluster cluster = TestCluster.stable(3);
    assertThat(against(cluster, repair("demo-0-2"))).contains(SafetyCheck.TARGET_OUTDATED);
    cluster
        .pod("demo-0-2")
        .responses()
        .set("statistics/cluster_size", "0")
        .set("statistics/cluster_key", "0")
        .set("statistics/migrate_allowed", "false");
    assertThat(against(cluster, repair("demo-0-2"))).isEmpty();
    cluster.pod("demo-0-2").responses().set("statistics/cluster_is_member", "false");
    assertThat(against(cluster, repair("demo-0-2"))).contains(SafetyCheck.TARGET_OUTDATED);
  }

  @Test
  void doesNotRepairHealthyPod() {
    TestCluster cluster = TestCluster.stable(3).withSpec(TestCluster.changed(Clusters.spec(3)));
    assertThat(against(cluster, repair("demo-0-2"))).startsWith(SafetyCheck.TARGET_UNHEALTHY);
    // The pod is in a separate cluster, but no node loss is recorded.
    cluster.joined(TestCluster.KEY);
    cluster.pod("demo-0-2").responses().set("statistics/cluster_key", "A10E");
    assertThat(against(cluster, repair("demo-0-2"))).contains(SafetyCheck.TARGET_UNHEALTHY);
  }

  @Test
  void blocksRestartWithDifferentReplicationFactor() {
    TestCluster cluster =
        TestCluster.stable(3).withSpec(TestCluster.withReplicationFactor(Clusters.spec(3), 3));
    assertThat(against(cluster, LAST_RESTARTS))
        .containsExactly(SafetyCheck.REPLICATION_FACTOR_UNCHANGED);
    cluster.pod("demo-0-2").down("CrashLoopBackOff");
    assertThat(against(cluster, repair("demo-0-2")))
        .containsExactly(SafetyCheck.REPLICATION_FACTOR_UNCHANGED);
  }

  @Test
  void restartsOnlyClusterMembers() {
    assertThat(against(TestCluster.stable(3), restart("demo-0-7")))
        .contains(SafetyCheck.TARGET_READY);
    TestCluster cluster = TestCluster.stable(ignoring(4, JsonValue.of(1)));
    cluster.pod("demo-1-3").server(ServerContainerState.ABSENT);
    cluster.joined("5EEE");
    assertThat(against(cluster, restart("demo-1-3"))).contains(SafetyCheck.OTHER_PODS_READY);
  }

  @Test
  void roundsIgnorablePercentageDown() {
    TestCluster cluster = TestCluster.stable(ignoring(4, JsonValue.of("25%")));
    cluster.pod("demo-1-0").server(ServerContainerState.ABSENT);
    cluster.joined("5EEE").withHistoryUpdated();
    assertThat(examine(cluster, restart("demo-1-3"))).isInstanceOf(SafetyResult.Safe.class);
    TestCluster less = TestCluster.stable(ignoring(4, JsonValue.of("24%")));
    less.pod("demo-1-0").server(ServerContainerState.ABSENT);
    less.joined("5EEE");
    assertThat(against(less, restart("demo-1-3"))).contains(SafetyCheck.OTHER_PODS_READY);
  }

  private static ClusterSpec ignoring(int size, JsonValue pods) {
    JsonObject rack = TestCluster.oneRack().with("maxIgnorablePods", pods);
    return ClusterSpec.read(Clusters.specDocument(size).with("rackConfig", rack));
  }

  @Test
  void crashingPodIsNotIgnorable() {
    TestCluster cluster = TestCluster.stable(ignoring(3, JsonValue.of(1)));
    cluster.pod("demo-1-0").down("CrashLoopBackOff: back-off 40s");
    cluster.joined("5EEE");
    assertThat(text(cluster, LAST_RESTARTS))
        .contains("demo-1-0 is up to date but not ready: CrashLoopBackOff");
  }

  @Test
  void keepsAnIsolatedPodThatServesWhileTheOtherIsStillJoining() {
    TestCluster cluster = TestCluster.stable(2);
    cluster.pod("demo-0-0").joining();
    cluster.pod("demo-0-1").responses().set("statistics/cluster_key", "A10E");

    assertThat(against(cluster, repair("demo-0-1"))).contains(SafetyCheck.OTHER_PODS_READY);
  }
}
