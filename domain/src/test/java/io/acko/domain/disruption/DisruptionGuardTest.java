package io.acko.domain.disruption;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.TestCluster;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.DisruptionType;
import io.acko.domain.status.LostNode;
import io.acko.domain.status.OperatorState;
import io.acko.domain.status.PendingDisruption;
import io.acko.domain.status.RestartReason;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What the rules of the gate say, one by one. */
class DisruptionGuardTest {
  private static final DisruptionRequest LAST_RESTARTS = restart("demo-0-2");

  private static DisruptionRequest restart(String... pods) {
    return DisruptionRequest.restart(List.of(pods), RestartReason.CONFIG_CHANGED);
  }

  private static DisruptionRequest repair(String pod) {
    return DisruptionRequest.repair(pod, RestartReason.CONFIG_CHANGED);
  }

  private static SafetyResult examine(TestCluster world, DisruptionRequest request) {
    return DisruptionGuard.examine(world.view(), world.ledger(), request, world.now());
  }

  /** Both would be orphans, and each alone looks like a cluster of another size. */
  @Test
  void twoServersOfOneIdAreBothNamed() {
    TestCluster world = TestCluster.calm(3);
    world.pod("demo-0-0").answers().set("node", "A1");
    world.pod("demo-0-1").answers().set("node", "A1");
    SafetyResult state = DisruptionGuard.rest(world.view(), world.ledger(), world.now());
    assertThat(((SafetyResult.Unsafe) state).objections().getFirst())
        .isEqualTo(
            new DisruptionBlocker(
                SafetyCheck.IDS_DIFFER, "demo-0-0 and demo-0-1 have one node-id, A1"));
  }

  private static List<SafetyCheck> against(TestCluster world, DisruptionRequest request) {
    return examine(world, request)
            instanceof SafetyResult.Unsafe(List<DisruptionBlocker> objections)
        ? objections.stream().map(DisruptionBlocker::rule).distinct().toList()
        : List.of();
  }

  private static String text(TestCluster world, DisruptionRequest request) {
    return examine(world, request)
            instanceof SafetyResult.Unsafe(List<DisruptionBlocker> objections)
        ? objections.stream().map(DisruptionBlocker::text).toList().toString()
        : "";
  }

  /** Unequal replication factors do it, and no command of the server ends it. */
  @Test
  void aClusterInWhichNobodyMayMigrateSaysWhatEndsIt() {
    TestCluster world = TestCluster.calm(3);
    world.pod("demo-0-0").answers().set("statistics/migrate_allowed", "false");
    assertThat(text(world, LAST_RESTARTS)).doesNotContain("kubectl delete pod");

    world
        .podNames()
        .forEach(pod -> world.pod(pod).answers().set("statistics/migrate_allowed", "false"));
    assertThat(text(world, LAST_RESTARTS))
        .contains("unequal replication factors", "kubectl delete pod");
  }

  @Test
  void anOldAnswerAfterADepartureProvesNothing() {
    TestCluster world = TestCluster.calm(3);
    LostNode left = new LostNode(new Uid("uid-demo-0-1"), TestCluster.KEY, Clusters.NOON);
    world.ledger(
        world.ledger().withDisruption(state -> state.withLostNodes(Map.of("demo-0-1", left))));
    world.born("demo-0-1", 0, TestCluster.KEY);
    assertThat(against(world, LAST_RESTARTS)).contains(SafetyCheck.KEY_CHANGED);
    assertThat(text(world, LAST_RESTARTS)).contains("still answer as before demo-0-1 left");

    world.joined("5EEE");
    assertThat(against(world, LAST_RESTARTS)).doesNotContain(SafetyCheck.KEY_CHANGED);
  }

  /** The pod was there already when the key was read, and only the view of pods was behind. */
  @Test
  void whatTookThePlaceOfAPodThatDidNotServeMayServeUnderTheKeyThatWasRead() {
    TestCluster world = TestCluster.calm(3);
    PendingDisruption repair =
        new PendingDisruption(
            new DisruptionType.Repair(RestartReason.POD_SPEC_CHANGED),
            new TreeMap<>(Map.of("demo-0-1", new Uid("one that is gone"))),
            false,
            TestCluster.KEY,
            Clusters.NOON);
    world.ledger(world.ledger().withDisruption(state -> state.withCurrent(repair)));
    assertThat(against(world, LAST_RESTARTS)).doesNotContain(SafetyCheck.KEY_CHANGED);

    world.pod("demo-0-1").down("starting");
    assertThat(against(world, LAST_RESTARTS)).contains(SafetyCheck.KEY_CHANGED);
  }

  @Test
  void countersThatReadZeroBeforeTheRebalanceAreNotBelieved() {
    TestCluster world = TestCluster.calm(3);
    world.pod("demo-0-0").answers().set("statistics/migrate_allowed", "false");
    assertThat(against(world, LAST_RESTARTS)).containsExactly(SafetyCheck.REBALANCED);
  }

  @Test
  void takesNoSplitClusterForOne() {
    TestCluster world = TestCluster.calm(3);
    world
        .pod("demo-0-0")
        .answers()
        .set("statistics/cluster_key", "AAAA")
        .set("cluster-stable", "AAAA");
    assertThat(against(world, LAST_RESTARTS)).contains(SafetyCheck.ONE_KEY);
  }

  @Test
  void oneCopyNeedsTheUsersConsentByName() {
    String engine = "storage-engine: {type: memory, data-size: 1073741824}";
    JsonObject both =
        Doc.of(
            "{aerospikeConfig: {namespaces: [{name: test, replication-factor: 2, "
                + engine
                + "}, {name: cache, replication-factor: 1, "
                + engine
                + "}]}}");
    TestCluster world =
        TestCluster.calm(ClusterSpec.read(Clusters.specDocument(3).overlaidBy(both)));
    world.podNames().forEach(pod -> world.pod(pod).answers().namespace("cache", 3));
    world
        .podNames()
        .forEach(
            pod ->
                world
                    .pod(pod)
                    .answers()
                    .set("namespaces", "test;cache")
                    .set("namespace/cache/replication-factor", "1")
                    .set("namespace/cache/effective_replication_factor", "1"));
    assertThat(against(world, LAST_RESTARTS)).containsExactly(SafetyCheck.COPIES_REMAIN);
    assertThat(text(world, LAST_RESTARTS))
        .contains("namespace cache has one copy")
        .contains(DataLossOverride.ANNOTATION)
        .doesNotContain("namespace test");

    world.annotate(DataLossOverride.ANNOTATION, "test, orders");
    assertThat(against(world, LAST_RESTARTS)).containsExactly(SafetyCheck.COPIES_REMAIN);
    world.annotate(DataLossOverride.ANNOTATION, "cache");
    assertThat(examine(world, LAST_RESTARTS)).isInstanceOf(SafetyResult.Safe.class);
  }

  @Test
  void aConsentCoversNoNamespaceThatComesLater() {
    DataLossOverride consent =
        DataLossOverride.of(
            TestCluster.calm(3).annotate(DataLossOverride.ANNOTATION, "cache, ").view().resource());
    assertThat(consent.covers("cache")).isTrue();
    assertThat(consent.covers("cache2")).isFalse();
    assertThat(consent.covers("")).isFalse();
    assertThat(consent.covers("*")).isFalse();
  }

  @Test
  void twoAtOnceNeedThreeCopies() {
    TestCluster world = TestCluster.calm(TestCluster.withCopies(Clusters.spec(4), 3));
    DisruptionRequest both = restart("demo-0-2", "demo-0-3");
    assertThat(against(world, both)).contains(SafetyCheck.COPIES_REMAIN);
    world
        .podNames()
        .forEach(
            pod ->
                world
                    .pod(pod)
                    .answers()
                    .set("namespace/test/replication-factor", "3")
                    .set("namespace/test/effective_replication_factor", "3"));
    assertThat(examine(world, both)).isInstanceOf(SafetyResult.Safe.class);
  }

  @Test
  void servingPodsWaitForTheMaintenanceWindowAndBrokenOnesDoNot() {
    JsonObject window =
        JsonObject.build()
            .put("days", JsonArray.ofTexts(List.of("Sat", "Sun")))
            .put("start", "22:00")
            .put("duration", "4h")
            .build();
    ClusterSpec spec =
        ClusterSpec.read(Clusters.specDocument(3).with("maintenanceWindows", JsonArray.of(window)));
    // Noon is on a Monday; the window of Sunday is open until two at night.
    TestCluster world = TestCluster.calm(spec);
    assertThat(against(world, LAST_RESTARTS)).containsExactly(SafetyCheck.MAINTENANCE_TIME);
    assertThat(examine(world, LAST_RESTARTS).toString())
        .contains("no maintenance window is open before 2026-06-06T22:00:00Z");
    world.later(Duration.ofHours(-11));
    assertThat(examine(world, LAST_RESTARTS)).isInstanceOf(SafetyResult.Safe.class);

    TestCluster broken = TestCluster.calm(spec);
    broken.pod("demo-0-2").down("CrashLoopBackOff");
    broken.joined("5EEE").wanting(TestCluster.changed(spec));
    assertThat(examine(broken, repair("demo-0-2"))).isInstanceOf(SafetyResult.Safe.class);
  }

  @Test
  void aPodThatIsAsWantedIsNeverReplacedForBeingUnready() {
    for (ServerContainerState state : ServerContainerState.values()) {
      TestCluster world = TestCluster.calm(3);
      world.pod("demo-0-2").server(state);
      world.joined("5EEE");
      assertThat(against(world, repair("demo-0-2")))
          .as("%s", state)
          .contains(SafetyCheck.SUPERSEDED);
    }
  }

  @Test
  void aBrokenPodIsReplacedWhileTheOthersFormOneStableCluster() {
    TestCluster world = TestCluster.calm(3);
    world.pod("demo-0-2").server(ServerContainerState.RUNNING);
    world.joined("5EEE").wanting(TestCluster.changed(world.spec()));
    assertThat(examine(world, repair("demo-0-2"))).isEqualTo(new SafetyResult.Safe("5EEE"));
  }

  @Test
  void aBrokenPodIsHeldWhenAsManyNodesAreLostAsThereAreCopies() {
    TestCluster world = TestCluster.calm(4);
    world.pod("demo-0-2").server(ServerContainerState.RUNNING);
    world.joined("5EEE").wanting(TestCluster.changed(world.spec()));
    LostNode left = new LostNode(new Uid("old"), TestCluster.KEY, Clusters.NOON);
    world.ledger(
        world.ledger().withDisruption(state -> state.withLostNodes(Map.of("demo-0-2", left))));
    assertThat(examine(world, repair("demo-0-2"))).isInstanceOf(SafetyResult.Safe.class);
    world.ledger(
        world.ledger().withDisruption(state -> state.withLostNodes(Map.of("demo-0-1", left))));
    assertThat(against(world, repair("demo-0-2"))).containsExactly(SafetyCheck.LOSSES_BEARABLE);
  }

  @Test
  void aBrokenPodWhoseServerIsAMemberAllTheSameIsReplacedToo() {
    TestCluster world = TestCluster.calm(3);
    world.pod("demo-0-2").server(ServerContainerState.RUNNING);
    world.wanting(TestCluster.changed(world.spec()));
    for (String pod : List.of("demo-0-0", "demo-0-1")) {
      world.pod(pod).answers().set("cluster-stable", "ERROR:7:cluster not specified size");
    }
    assertThat(examine(world, repair("demo-0-2"))).isInstanceOf(SafetyResult.Safe.class);

    world.pod("demo-0-0").answers().set("cluster-stable", "ERROR:7:unstable cluster");
    assertThat(against(world, repair("demo-0-2"))).containsExactly(SafetyCheck.STABLE);
  }

  @Test
  void aBrokenPodOfAClusterNobodyEverSawWholeIsHeldWhileItsServerMayRun() {
    TestCluster world = TestCluster.calm(3);
    world.pod("demo-0-2").server(ServerContainerState.RUNNING);
    world.joined("5EEE");
    world
        .ledger(OperatorState.EMPTY)
        .status(applied(world))
        .wanting(TestCluster.changed(world.spec()));
    assertThat(against(world, repair("demo-0-2"))).containsExactly(SafetyCheck.PAST_KNOWN);
  }

  @Test
  void aClusterWhoseServersHoldRecordsIsNotNewThoughItsStatusWasLost() {
    TestCluster world = TestCluster.calm(3);
    world.pod("demo-0-2").server(ServerContainerState.RUNNING);
    world.joined("5EEE");
    world.ledger(OperatorState.EMPTY).wanting(TestCluster.changed(world.spec()));
    assertThat(against(world, repair("demo-0-2"))).containsExactly(SafetyCheck.PAST_KNOWN);
    for (String pod : List.of("demo-0-0", "demo-0-1")) {
      world.pod(pod).answers().set("namespace/test/master_objects", "0");
    }
    assertThat(against(world, repair("demo-0-2"))).containsExactly(SafetyCheck.PAST_KNOWN);
    world.pod("demo-0-2").down("CrashLoopBackOff");
    assertThat(examine(world, repair("demo-0-2"))).isInstanceOf(SafetyResult.Safe.class);
  }

  /** The status of a cluster that was taken over: the peer has brought it about once. */
  private static io.acko.domain.status.ClusterStatus applied(TestCluster world) {
    return io.acko.domain.Statuses.applied(world.status(), world.spec().document());
  }

  @Test
  void whatIsDownAnywayIsReplacedWhateverTheOthersDo() {
    TestCluster world = TestCluster.calm(3);
    world.podNames().forEach(pod -> world.pod(pod).down("CrashLoopBackOff"));
    world.wanting(TestCluster.changed(world.spec()));
    for (String pod : world.podNames()) {
      assertThat(examine(world, repair(pod))).isEqualTo(new SafetyResult.Safe(""));
    }
    world.pod("demo-0-1").server(ServerContainerState.UNKNOWN);
    assertThat(examine(world, repair("demo-0-0"))).isInstanceOf(SafetyResult.Safe.class);
    assertThat(examine(world, repair("demo-0-1"))).isInstanceOf(SafetyResult.Unsafe.class);
  }

  @Test
  void recordsInADirectoryThatDiesWithThePodKeepIt() {
    TestCluster world = downWithAnEmptyDirectoryAt("/opt/aerospike/data");
    assertThat(against(world, repair("demo-0-1"))).contains(SafetyCheck.OTHERS_SERVE);
    world.ledger(OperatorState.EMPTY);
    assertThat(examine(world, repair("demo-0-1"))).isInstanceOf(SafetyResult.Safe.class);
  }

  /** A work directory that dies with the pod has no records, and must not keep a pod down. */
  @Test
  void aDirectoryWithoutRecordsKeepsNobody() {
    for (String elsewhere : List.of("/opt/aerospike/work", "/opt/aerospike/data2")) {
      assertThat(examine(downWithAnEmptyDirectoryAt(elsewhere), repair("demo-0-1")))
          .as(elsewhere)
          .isInstanceOf(SafetyResult.Safe.class);
    }
  }

  private static TestCluster downWithAnEmptyDirectoryAt(String path) {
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
    ClusterSpec spec =
        ClusterSpec.read(
            Clusters.specDocument(3)
                .with("aerospikeConfig", config.with("namespaces", JsonArray.of(namespace)))
                .with("storage", JsonObject.build().put("volumes", JsonArray.of(volume)).build()));
    TestCluster world = TestCluster.calm(spec);
    world.podNames().forEach(pod -> world.pod(pod).down("CrashLoopBackOff"));
    return world.wanting(TestCluster.changed(spec));
  }

  @ParameterizedTest
  @EnumSource(names = {"ENDED", "ABSENT"})
  void aClusterThatNeverCameTogetherHasNothingToLose(ServerContainerState state) {
    assertThat(examine(neverWhole(state), repair("demo-0-2")))
        .isInstanceOf(SafetyResult.Safe.class);
  }

  /** Clients reach a server whose probe fails, and write to it before the others are there. */
  @ParameterizedTest
  @EnumSource(names = {"RUNNING", "UNKNOWN"})
  void aServerThatMayHaveTakenTheFirstWritesIsNotTakenUnasked(ServerContainerState state) {
    TestCluster world = neverWhole(state);
    assertThat(against(world, repair("demo-0-2"))).contains(SafetyCheck.PAST_KNOWN);
    world.annotate(DataLossOverride.ANNOTATION, "test");
    assertThat(examine(world, repair("demo-0-2"))).isInstanceOf(SafetyResult.Safe.class);
  }

  private static TestCluster neverWhole(ServerContainerState state) {
    TestCluster world = TestCluster.fresh(TestCluster.spec(3));
    world.podNames().forEach(pod -> world.pod(pod).server(state));
    return world.wanting(TestCluster.changed(world.spec()));
  }

  @Test
  void asManyPodsAreLeftOutOfAccountAsTheUserSaysAndNoMore() {
    for (int ignorable = 0; ignorable <= 3; ignorable++) {
      for (int waiting = 0; waiting <= 3; waiting++) {
        TestCluster world = TestCluster.calm(ignoring(4, JsonValue.of(ignorable)));
        for (int i = 0; i < waiting; i++) {
          world.pod("demo-1-" + i).server(ServerContainerState.ABSENT);
        }
        world.joined("5EEE");
        boolean open = examine(world, restart("demo-1-3")) instanceof SafetyResult.Safe;
        // One server alone proves nothing, however many may be left out.
        assertThat(open)
            .as("%d waiting, %d ignorable", waiting, ignorable)
            .isEqualTo(waiting <= ignorable && waiting < 3);
      }
    }
  }

  @Test
  void asManyNodesRemainAsServersWantForACluster() {
    JsonObject config = Clusters.config();
    JsonObject service = config.map("service").with("min-cluster-size", JsonValue.of(3));
    JsonObject wanted =
        Clusters.specDocument(3).with("aerospikeConfig", config.with("service", service));
    TestCluster world = TestCluster.calm(ClusterSpec.read(wanted));
    assertThat(against(world, DisruptionRequest.scaleDown("demo-0", 3, "demo-0-2")))
        .containsExactly(SafetyCheck.NODES_REMAIN);
  }

  @Test
  void asManyNodesRemainAsServersKeepCopies() {
    TestCluster world = TestCluster.calm(3);
    world
        .podNames()
        .forEach(
            pod ->
                world
                    .pod(pod)
                    .answers()
                    .set("namespace/test/replication-factor", "3")
                    .set("namespace/test/effective_replication_factor", "3"));
    assertThat(against(world, DisruptionRequest.scaleDown("demo-0", 3, "demo-0-2")))
        .containsExactly(SafetyCheck.NODES_REMAIN);
  }

  @Test
  void aCurrentPodThatWasShutOutIsRepairedAndNoOther() {
    TestCluster world = TestCluster.calm(3);
    assertThat(against(world, repair("demo-0-2"))).contains(SafetyCheck.SUPERSEDED);
    world
        .pod("demo-0-2")
        .answers()
        .set("statistics/cluster_size", "0")
        .set("statistics/cluster_key", "0")
        .set("statistics/migrate_allowed", "false");
    assertThat(against(world, repair("demo-0-2"))).isEmpty();
    world.pod("demo-0-2").answers().set("statistics/cluster_is_member", "false");
    assertThat(against(world, repair("demo-0-2"))).contains(SafetyCheck.SUPERSEDED);
  }

  @Test
  void aServerThatStandsAloneForGoodIsRepairedIfNobodyHasWrittenToIt() {
    TestCluster world = TestCluster.calm(3);
    world
        .pod("demo-0-2")
        .answers()
        .set("statistics/cluster_size", "1")
        .set("statistics/cluster_key", "A10E")
        .set("statistics/migrate_allowed", "false")
        .set("namespace/test/master_objects", "0");
    assertThat(against(world, repair("demo-0-2"))).isEmpty();
    world.pod("demo-0-2").answers().set("namespace/test/master_objects", "1");
    assertThat(against(world, repair("demo-0-2"))).isNotEmpty();
  }

  @Test
  void whatServesIsNotRepaired() {
    TestCluster world = TestCluster.calm(3).wanting(TestCluster.changed(Clusters.spec(3)));
    assertThat(against(world, repair("demo-0-2"))).containsExactly(SafetyCheck.SUBJECT_BROKEN);
    // One that is in a cluster of its own, and that nobody knows to have left.
    world.joined(TestCluster.KEY);
    world.pod("demo-0-2").answers().set("statistics/cluster_key", "A10E");
    assertThat(against(world, repair("demo-0-2"))).contains(SafetyCheck.SUBJECT_BROKEN);
  }

  @Test
  void noServerStartsWithAnotherReplicationFactor() {
    TestCluster world = TestCluster.calm(3).wanting(TestCluster.withCopies(Clusters.spec(3), 3));
    assertThat(against(world, LAST_RESTARTS)).containsExactly(SafetyCheck.FACTORS_KEPT);
    world.pod("demo-0-2").down("CrashLoopBackOff");
    assertThat(against(world, repair("demo-0-2"))).containsExactly(SafetyCheck.FACTORS_KEPT);
  }

  @Test
  void onlyAPodOfTheClusterIsRestarted() {
    assertThat(against(TestCluster.calm(3), restart("demo-0-7")))
        .contains(SafetyCheck.SUBJECT_SERVES);
    TestCluster world = TestCluster.calm(ignoring(4, JsonValue.of(1)));
    world.pod("demo-1-3").server(ServerContainerState.ABSENT);
    world.joined("5EEE");
    assertThat(against(world, restart("demo-1-3"))).contains(SafetyCheck.OTHERS_SERVE);
  }

  @Test
  void aShareOfPodsIsRoundedDown() {
    TestCluster world = TestCluster.calm(ignoring(4, JsonValue.of("25%")));
    world.pod("demo-1-0").server(ServerContainerState.ABSENT);
    world.joined("5EEE");
    assertThat(examine(world, restart("demo-1-3"))).isInstanceOf(SafetyResult.Safe.class);
    TestCluster less = TestCluster.calm(ignoring(4, JsonValue.of("24%")));
    less.pod("demo-1-0").server(ServerContainerState.ABSENT);
    less.joined("5EEE");
    assertThat(against(less, restart("demo-1-3"))).contains(SafetyCheck.OTHERS_SERVE);
  }

  private static ClusterSpec ignoring(int size, JsonValue pods) {
    JsonObject rack = TestCluster.oneRack().with("maxIgnorablePods", pods);
    return ClusterSpec.read(Clusters.specDocument(size).with("rackConfig", rack));
  }

  @Test
  void aCrashingPodIsNoPodThatWaits() {
    TestCluster world = TestCluster.calm(ignoring(3, JsonValue.of(1)));
    world.pod("demo-1-0").down("CrashLoopBackOff: back-off 40s");
    world.joined("5EEE");
    assertThat(text(world, LAST_RESTARTS))
        .contains("demo-1-0, which is as wanted, does not serve: CrashLoopBackOff");
  }
}
