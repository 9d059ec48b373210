package io.acko.domain.disruption;

import static io.acko.domain.disruption.PersistentClusters.MIGRATIONS;
import static io.acko.domain.disruption.PersistentClusters.join;
import static io.acko.domain.disruption.PersistentClusters.loseVolume;
import static io.acko.domain.disruption.PersistentClusters.lossOnStop;
import static io.acko.domain.disruption.PersistentClusters.migrating;
import static io.acko.domain.disruption.PersistentClusters.pods;
import static io.acko.domain.disruption.PersistentClusters.pvc;
import static io.acko.domain.disruption.PersistentClusters.records;
import static io.acko.domain.disruption.PersistentClusters.recovered;
import static io.acko.domain.disruption.PersistentClusters.replaceWithEmptyPod;
import static io.acko.domain.disruption.PersistentClusters.scalingDown;
import static io.acko.domain.disruption.PersistentClusters.spec;
import static io.acko.domain.disruption.PersistentClusters.stable;
import static io.acko.domain.disruption.PersistentClusters.withoutCluster;
import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.PvcFixtures;
import io.acko.domain.TestCluster;
import io.acko.domain.disruption.checks.DisruptionGuard;
import io.acko.domain.disruption.facts.DataLossOverride.Loss;
import io.acko.domain.disruption.facts.DeferredFactors;
import io.acko.domain.disruption.facts.DepartingPods;
import io.acko.domain.disruption.facts.DisruptionRequest;
import io.acko.domain.disruption.facts.Effect;
import io.acko.domain.disruption.facts.MinClusterSize;
import io.acko.domain.disruption.facts.RequiredMembers;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonPrinter;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.KubernetesNodeHealth;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.ObservedRefill;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.spec.Uid;
import io.acko.domain.state.scaleup.ScaleUpCalculator;
import io.acko.domain.state.storage.NonPersistentNamespaces;
import io.acko.domain.state.storage.Pvc;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Disruption;
import io.acko.domain.status.Journal;
import io.acko.domain.status.PossibleDataLoss;
import io.acko.domain.status.Reason;
import io.acko.domain.status.Refill;
import io.acko.domain.status.RefillPlan;
import io.acko.domain.status.RestartReason;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests where the operator believes the records are, and what follows from that belief. */
class RecordLocationsTest {

  @ParameterizedTest
  @CsvSource({"2,0,false", "2,0 3,true", "3,0 3,false", "3,0 1 3,true", "1,2,true"})
  void asManyPodsAsReplicasCouldHoldAllCopies(int replicas, String ordinals, boolean expected) {
    assertThat(couldHoldAllCopies(stable(4, replicas), ordinals)).isEqualTo(expected);
  }

  @Test
  void loweredFactorCountsAtOnce() {
    TestCluster cluster = stable(4, 2).reporting("namespace/test/replication-factor", "1");

    assertThat(couldHoldAllCopies(cluster.withHistoryUpdated(), "0")).isTrue();
  }

  @Test
  void withoutAHistoryAnyPodCouldHoldAllCopies() {
    assertThat(couldHoldAllCopies(stable(4, 2).status(ClusterStatus.NONE), "0")).isTrue();
    assertThat(stable(4, 2).safety().records().couldHoldAllCopies(pods("0"), "other")).isTrue();
  }

  @Test
  void podThatTheClusterHasRecoveredWithoutHoldsNothing() {
    TestCluster cluster = stable(4, 2).without("demo-0-3");
    migrating(cluster, "A1");
    assertThat(couldHoldAllCopies(cluster, "0 3")).isTrue();
    assertThat(departing(cluster, "demo-0-0")).containsExactly("demo-0-0", "demo-0-3");

    recovered(cluster, "A1");

    assertThat(couldHoldAllCopies(cluster, "0 3")).isFalse();
    assertThat(couldHoldAllCopies(cluster, "0 1")).isTrue();
    assertThat(departing(cluster, "demo-0-0")).containsExactly("demo-0-0");
  }

  @Test
  void podOnALostNodeDoesNotBecomeAHolderAgainAfterTheRecovery() {
    TestCluster cluster = stable(4, 2);

    loseNodeOf(cluster, "demo-0-3").reconcile();

    assertThat(minimum(cluster)).isEqualTo(2);
    assertThat(records(cluster).holders()).isEqualTo(pods("0 1 2"));
  }

  @Test
  void newPodOnALostNodeIsAHolderOnlyUntilTheRecovery() {
    TestCluster cluster = stable(3, 2).withSpec(spec(4, 2));
    cluster.addPod("demo-0-3", 0, "A1").createdAt(cluster.now());
    cluster.later(Duration.ofMinutes(1));

    loseNodeOf(cluster, "demo-0-3").reporting(MIGRATIONS, "7").withPvcs().reconcile();
    assertThat(records(cluster).holders()).isEqualTo(pods("0 1 2 3"));

    cluster.reporting(MIGRATIONS, "0").reconcile();
    assertThat(minimum(cluster)).isEqualTo(2);
    assertThat(records(cluster).holders()).isEqualTo(pods("0 1 2"));
  }

  @Test
  void podOnALostNodeStaysBehindWhenAllHoldersStop() {
    TestCluster cluster = stable(4, 2);
    loseNodeOf(cluster, "demo-0-3").reconcile();

    cluster.pod("demo-0-3").terminating();
    pods("0 1 2").forEach(cluster::without);

    assertThat(minimum(cluster)).isEqualTo(2);
    assertThat(records(cluster).holders()).isEqualTo(pods("0 1 2"));
  }

  @Test
  void podThatWasCreatedAfterTheRecoveryMayHaveJoinedBeforeItsNodeWasLost() {
    TestCluster cluster = stable(4, 2).without("demo-0-3");
    recovered(cluster, "A1");
    cluster.later(Duration.ofMinutes(1)).withSpec(spec(5, 2));
    cluster.addPod("demo-0-4", 0, "A1").createdAt(cluster.now());

    loseNodeOf(cluster, "demo-0-4").reporting(MIGRATIONS, "7").withPvcs().reconcile();

    assertThat(records(cluster).holders()).isEqualTo(pods("0 1 2 4"));
  }

  @ParameterizedTest
  @CsvSource({
    "UNKNOWN,UNREACHABLE,true",
    "RUNNING,UNREACHABLE,true",
    "RUNNING,READY,false",
    "ENDED,UNREACHABLE,false"
  })
  void newPodOnALostNodeMayHaveHadTheOtherCopiesInMemory(
      ServerContainerState server, KubernetesNodeHealth.State node, boolean lost) {
    TestCluster cluster = TestCluster.stable(3).withSpec(TestCluster.spec(4));
    cluster.addPod("demo-0-3", 0, "A1").on("c");

    loseNodeOf(cluster.without("demo-0-2"), "demo-0-3").pod("demo-0-3").server(server);
    Degradation.node(cluster, node, cluster.now()).reconcile();

    assertThat(loss(cluster.without("demo-0-3")).isPresent()).isEqualTo(lost);
  }

  @ParameterizedTest
  @CsvSource({"0,true", "1,false"})
  void singleNodeInMemoryKeepsItsRecordsWhenASecondNodeJoins(String stopped, boolean lost) {
    TestCluster cluster =
        TestCluster.stable(TestCluster.spec(1), 1).withCopies(2).withSpec(TestCluster.spec(2));
    cluster.addPod("demo-0-1", 0, "A1");
    migrating(cluster, "A1");

    pods(stopped).forEach(cluster::without);

    assertThat(loss(cluster.joined("A2")).isPresent()).isEqualTo(lost);
  }

  @Test
  void missingPodMayHaveTheUnflushedWritesOfAPodThatCrashedWithIt() {
    TestCluster cluster = stable(4, 2).without("demo-0-3");
    cluster.pod("demo-0-2").restartContainer();
    migrating(cluster, "A1");

    recovered(cluster, "A1");

    assertThat(departing(cluster)).isEqualTo(pods("2 3"));
    assertThat(couldHoldAllCopies(cluster, "0 3")).as("for the status").isFalse();
  }

  @Test
  void podThatRestartsAfterARecoveryDepartsAlone() {
    TestCluster cluster = stable(4, 2).without("demo-0-3");
    recovered(cluster, "A1");

    cluster.pod("demo-0-2").restartContainer();
    assertThat(departing(cluster)).isEqualTo(pods("2"));
    migrating(cluster, "A2");

    assertThat(departing(cluster)).isEqualTo(pods("2"));
  }

  @ParameterizedTest(name = "on PVCs: {0}, a loss in {1} after {2}: {3}")
  @CsvSource({
    "false,test,PT0S,true",
    "false,test,-PT1S,false",
    "false,other,PT0S,false",
    "true,test,PT0S,false"
  })
  void podLeftBehindCountsAfterALossInItsNamespaceWithoutPvcs(
      boolean onPvcs, String namespace, Duration afterStable, boolean counts) {
    TestCluster cluster = onPvcs ? stable(4, 2) : TestCluster.stable(4);
    recovered(cluster.without("demo-0-3"), "A1");
    Instant time = cluster.safety().lastStable().orElseThrow().since().plus(afterStable);
    PossibleDataLoss loss =
        new PossibleDataLoss(
            List.of(namespace), pods("3"), time, PossibleDataLoss.Kind.STORAGE_LOST);

    cluster.operatorState(cluster.operatorState().withPossibleDataLoss(Optional.of(loss)));

    assertThat(departing(cluster)).isEqualTo(counts ? pods("3") : List.of());
  }

  @ParameterizedTest
  @CsvSource({"READY,true", "NOT_READY,false"})
  void copiesOnAFailedKubernetesNodeDoNotCount(KubernetesNodeHealth.State node, boolean counts) {
    TestCluster cluster = stable(3, 2).withNodeState(node, "c");
    cluster.pod("demo-0-1").on("c").withUnreadySidecar();

    assertThat(DepartingPods.haveCopiesElsewhere(cluster.safety(), pods("0"))).isEqualTo(counts);
  }

  @Test
  void neitherANewPodNorARestartedOneHasReturnedEmpty() {
    TestCluster cluster = stable(3, 2).withSpec(spec(4, 2));
    replaceWithEmptyPod(cluster, "demo-0-2");
    migrating(cluster, "A1");

    cluster.addPod("demo-0-3", 0, "A2");
    cluster.pod("demo-0-1").restartContainer();
    migrating(cluster, "A2");

    assertThat(records(cluster).holders()).isEqualTo(pods("0 1 2 3"));
    assertThat(records(cluster).returnedEmpty()).isEqualTo(pods("2"));
  }

  @ParameterizedTest
  @CsvSource({"1,false", "2,true"})
  void singleNodeIsProtectedOnlyIfTheSpecAsksForReplicas(int factor, boolean isProtected) {
    TestCluster cluster = stable(1, 1).withUnappliedSpec(spec(2, factor));

    assertThat(records(cluster).isProtected()).isEqualTo(isProtected);
  }

  @Test
  void recoveryDoesNotRestoreANamespaceWithOneReplica() {
    TestCluster cluster = stable(3, 1).without("demo-0-2");
    loseVolume(cluster, "demo-0-2");

    recovered(cluster, "A1");

    assertThat(DepartingPods.haveCopiesElsewhere(cluster.safety(), pods("2"))).isFalse();
    assertThat(loss(cluster)).contains(PossibleDataLoss.Kind.STORAGE_LOST);
  }

  @Test
  void raisedFactorDoesNotRestoreTheRecordsOfAnAbsentPod() {
    TestCluster cluster = stable(3, 1).without("demo-0-2");
    loseVolume(cluster, "demo-0-2");
    recovered(cluster, "A1");

    migrating(cluster.withSpec(spec(3, 2)).withCopies(2), "A2");

    assertThat(DepartingPods.haveCopiesElsewhere(cluster.safety(), pods("2"))).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"0,true", "1,false", "2,false", "1 2,true"})
  void growingSingleNodeIsTheSourceButGivesPartitionsAway(String ordinals, boolean expected) {
    assertThat(couldHoldAllCopies(grownFromOnePod(), ordinals)).isEqualTo(expected);
  }

  @Test
  void singleNodeThatHasGivenPartitionsAwayDoesNotServeAlone() {
    TestCluster cluster = grownFromOnePod();
    assertThat(minimum(cluster)).isEqualTo(3);

    migrating(cluster.without("demo-0-1"), "A2");
    assertThat(required(cluster)).isEqualTo(new RequiredMembers(pods("0 2"), 2));

    withoutCluster(cluster.without("demo-0-2"));
    assertThat(required(cluster)).isEqualTo(new RequiredMembers(pods("0 1 2"), 3));
  }

  @Test
  void singleNodeWithOneNewPodStillHasEveryRecord() {
    TestCluster cluster = stable(1, 1).withCopies(2).withSpec(spec(2, 2));
    join(cluster, "demo-0-1");

    assertThat(required(cluster)).isEqualTo(new RequiredMembers(pods("0"), 1));
    assertThat(minimum(cluster)).isEqualTo(2);
  }

  @Test
  void lastIntactPodGivesPartitionsAwayToTheEmptiedPods() {
    TestCluster cluster = stable(3, 2);
    pods("1 2").forEach(pod -> replaceWithEmptyPod(cluster, pod));
    migrating(cluster, "A1");
    assertThat(loss(cluster)).contains(PossibleDataLoss.Kind.STORAGE_LOST);

    withoutCluster(cluster.without("demo-0-1").without("demo-0-2"));

    assertThat(minimum(cluster)).isEqualTo(3);
  }

  @ParameterizedTest
  @CsvSource({"0,2", "1,3"})
  void emptiedPodRaisesTheMinimumUnlessItIsCutOff(String connections, int expected) {
    TestCluster cluster = stable(3, 2);
    replaceWithEmptyPod(cluster, "demo-0-2");
    migrating(cluster, "A1");
    assertThat(required(cluster)).isEqualTo(new RequiredMembers(pods("0 1"), 2));
    assertThat(minimum(cluster)).isEqualTo(3);

    withoutCluster(cluster).reporting("service/min-cluster-size", "3");
    cluster.pod("demo-0-2").responses().set("statistics/heartbeat_connections", connections);

    assertThat(minimum(cluster)).isEqualTo(expected);
    assertThat(MinClusterSize.of(cluster.safety()).corrections(cluster.observed()))
        .isEqualTo(expected == 3 ? Map.of() : Map.of("demo-0-0", 2, "demo-0-1", 2));
  }

  @Test
  void podsThatHaveJoinedAreRestoredAfterAManualScaleDown() {
    TestCluster cluster = stable(3, 2).withSpec(spec(5, 2));
    join(cluster, "demo-0-3", "demo-0-4");

    cluster.podNames().forEach(cluster::without);
    cluster.replicas("demo-0", 0);

    assertThat(ScaleUpCalculator.replicas(cluster.observed())).containsExactly(5);
  }

  @ParameterizedTest
  @CsvSource({"PT1M,true", "-PT2H,false"})
  void pvcThatIsNewerThanTheStableClusterIsNotStale(Duration age, boolean current) {
    TestCluster cluster = stable(3, 2).withSpec(spec(4, 2));
    ObservedObject pvc =
        PvcFixtures.of(cluster.safety().topology().statefulSets().getFirst().object(), "demo-0-3")
            .getFirst();
    JsonValue created = JsonValue.of(cluster.now().plus(age).toString());
    JsonObject metadata = pvc.body().map("metadata").with("creationTimestamp", created);
    cluster.withObject(PvcFixtures.withBody(pvc, pvc.body().with("metadata", metadata)));

    cluster.replicas("demo-0", 3);

    assertThat(ScaleUpCalculator.replicas(cluster.observed())).containsExactly(current ? 4 : 3);
    assertThat(cluster.safety().mayBeCurrent(cluster.context().pvcs().all().getLast()))
        .isEqualTo(current);
  }

  @ParameterizedTest
  @CsvSource({"2 3,true", "3,false", "2,false"})
  void podThatHasJustJoinedHoldsRecordsInMemoryToo(String stopped, boolean lost) {
    TestCluster cluster = TestCluster.stable(3).withSpec(TestCluster.spec(5));
    cluster.addPod("demo-0-3", 0, "A1");
    cluster.joined("A1").reconcile();

    pods(stopped).forEach(cluster::without);
    cluster.joined("A2");

    assertThat(loss(cluster).isPresent()).isEqualTo(lost);
  }

  @Test
  void lossOfTwoPodsThatHaveJustJoinedIsReported() {
    TestCluster cluster = stable(3, 2).withSpec(spec(5, 2)).replicas("demo-0", 5);
    join(cluster, "demo-0-3", "demo-0-4");

    pods("3 4").forEach(pod -> loseVolume(cluster.without(pod), pod));
    withoutCluster(cluster);

    assertThat(loss(cluster)).contains(PossibleDataLoss.Kind.STORAGE_LOST);
  }

  @Test
  void twoLostVolumesWithARecoveryInBetweenLoseNothing() {
    TestCluster cluster = stable(4, 2);
    loseVolume(cluster.without("demo-0-3"), "demo-0-3");
    recovered(cluster, "A1");

    loseVolume(cluster.without("demo-0-2"), "demo-0-2");
    migrating(cluster, "A2");

    assertThat(loss(cluster)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"2,2,0 1,true", "2,2,1,false", "3,2,0 1 2,false", "4,3,0 1 2 3,true", "1,1,0,false"})
  void podsThatMayHaveServedInTurnAreReported(
      int size, int replicas, String replaced, boolean reported) {
    TestCluster cluster = stable(size, replicas);
    String minimum = String.valueOf(minimum(cluster));
    pods(replaced).forEach(pod -> cluster.addPod(pod, 0, "A1"));

    cluster.joined("A1").reporting("service/min-cluster-size", minimum);

    assertThat(loss(cluster))
        .isEqualTo(Optional.of(PossibleDataLoss.Kind.OVERWRITTEN).filter(_ -> reported));
  }

  @ParameterizedTest
  @CsvSource({"2,OVERWRITTEN", "3,RECENT_WRITES"})
  void emptiedPodMayHaveTakenThePlaceOfARestartedOne(
      String itsMinimum, PossibleDataLoss.Kind reported) {
    TestCluster cluster = stable(3, 2);
    replaceWithEmptyPod(cluster, "demo-0-2");
    cluster.addPod("demo-0-1", 0, "A1");

    cluster.joined("A1").reporting("service/min-cluster-size", "2");
    cluster.pod("demo-0-2").responses().set("service/min-cluster-size", itsMinimum);

    assertThat(loss(cluster)).contains(reported);
  }

  @ParameterizedTest
  @MethodSource("io.acko.domain.disruption.DataLossOverrideTest#losses")
  void noConsentLowersTheMinimumOrHidesAnotherLoss(Loss accepted) {
    TestCluster cluster = stable(3, 2).withSpec(TestCluster.changed(spec(3, 2)));
    cluster.accept(accepted, "test").without("demo-0-0").without("demo-0-1").joined("A1");

    // The pod that has served alone is needed too, because only it has the writes of that time.
    assertThat(required(cluster)).isEqualTo(new RequiredMembers(pods("0 1 2"), 3));
    assertThat(loss(cluster)).contains(PossibleDataLoss.Kind.OVERWRITTEN);
  }

  @Test
  void plannedLossIsAcceptedOnlyForPodsThatTheChangeHasStopped() {
    TestCluster cluster = TestCluster.stable(Clusters.spec(3), 1).allowDataLoss("test");
    cluster.pod("demo-0-1").restartContainer();

    recovered(cluster, "A1");

    assertThat(loss(cluster)).contains(PossibleDataLoss.Kind.STORAGE_LOST);
  }

  @Test
  void laterConsentDoesNotRemoveAnEarlierReport() {
    TestCluster cluster = stable(3, 2);
    pods("1 2").forEach(pod -> replaceWithEmptyPod(cluster, pod));
    migrating(cluster, "A1");
    recovered(cluster, "A1");

    cluster.accept(Loss.onlyOn(pods("1 2")), "test");

    assertThat(loss(cluster)).contains(PossibleDataLoss.Kind.STORAGE_LOST);
  }

  @Test
  void consentToStopTwoPodsNamesThemAndWarnsOfTheOutage() {
    TestCluster cluster = stable(4, 2);
    DisruptionRequest batch = DisruptionRequest.restart(pods("2 3"), RestartReason.CONFIG_CHANGED);

    assertThat(DisruptionGuard.check(cluster.safety(), batch).toString())
        .contains("the cluster then stops serving", "=test:demo-0-2,test:demo-0-3@");
    assertThat(MinClusterSize.outageWithout(cluster.safety(), pods("3"))).isEmpty();
  }

  @Test
  void oneConsentCoversAllPodsOnlyIfTheSpecCausesTheLoss() {
    TestCluster cluster = stable(3, 1);
    assertThat(atRisk(cluster)).isEqualTo(Loss.RECORDS);
    assertThat(lossOnStop(cluster)).isEmpty();

    cluster.withObject(PvcFixtures.terminating(pvc(cluster, "demo-0-0")));

    assertThat(atRisk(cluster)).isEqualTo(Loss.onlyOn(pods("0")));
    assertThat(lossOnStop(cluster)).contains("a PVC of the pod is being deleted");
    assertThat(atRisk(stable(3, 2))).isEqualTo(Loss.onlyOn(pods("0")));
  }

  @Test
  void podInMemoryReturnsWithoutItsRecords() {
    TestCluster cluster = TestCluster.stable(3);

    assertThat(lossOnStop(cluster).orElseThrow()).startsWith("the namespace ");
    assertThat(NonPersistentNamespaces.lostInPlannedRestart(cluster.safety().observed().resource()))
        .containsExactly("test");
    assertThat(records(cluster).isProtected()).isFalse();
    assertThat(emptied(cluster.without("demo-0-0"), "test")).isEqualTo(pods("0"));
  }

  @Test
  void podThatIsRecreatedWithOtherFilesHasLostItsRecords() {
    TestCluster cluster = stable(3, 2);
    cluster.withSpec(
        ClusterSpec.read(
            Doc.of(JsonPrinter.print(cluster.spec().document()).replace(".dat", "-new.dat"))));
    cluster.pod("demo-0-0").restartContainer();
    assertThat(emptied(cluster, "test")).isEmpty();
    assertThat(lossOnStop(cluster)).isPresent();

    cluster.without("demo-0-0");
    assertThat(emptied(cluster, "test")).as("a new pod would keep the old file").isEmpty();

    cluster.withoutObject(new ObjectRef(ObjectKind.CONFIG_MAP, "demo-0-config"));
    assertThat(emptied(cluster, "test")).isEqualTo(pods("0"));
    assertThat(records(cluster).intact()).isEqualTo(pods("0 1 2"));

    cluster.addPod("demo-0-0", 0, "A1");
    assertThat(records(cluster).intact()).isEqualTo(pods("1 2"));
  }

  @Test
  void podWhosePvcIsBeingDeletedKeepsItsRecordsUntilItStops() {
    TestCluster cluster = stable(3, 2);
    cluster.withObject(PvcFixtures.terminating(pvc(cluster, "demo-0-0")));
    assertThat(records(cluster).intact()).isEqualTo(pods("0 1 2"));

    cluster.without("demo-0-0");

    assertThat(records(cluster).intact()).isEqualTo(pods("1 2"));
  }

  @Test
  void serverWhosePvcIsGoneKeepsItsRecordsUntilItStops() {
    TestCluster cluster = stable(3, 2);
    loseVolume(cluster, "demo-0-0");
    assertThat(records(cluster).gone()).isEmpty();

    cluster.pod("demo-0-0").terminating();

    assertThat(records(cluster).gone()).isEqualTo(pods("0"));
  }

  @Test
  void removalOfABrokenPodGivesUpNoOtherStore() {
    TestCluster cluster = scalingDown(/* wasReady= */ false).without("demo-0-1");

    assertThat(records(cluster).gone()).isEqualTo(pods("2"));
  }

  @ParameterizedTest
  @CsvSource({"true,0 1 2", "false,0 1"})
  void removedPodKeepsItsRecordsIfItWasAMember(boolean wasReady, String intact) {
    TestCluster cluster = scalingDown(wasReady);

    assertThat(records(cluster).intact()).isEqualTo(pods(intact));
    assertThat(emptied(cluster, "test")).isEqualTo(pods("2"));
  }

  @ParameterizedTest(name = "the status shows the removal as {0}")
  @EnumSource(names = {"STARTED", "RECORDED"})
  void removedPodReturnsIfAnotherPodLosesItsVolumeDuringTheCopy(Disruption.Stage stage) {
    TestCluster cluster = scalingDown(true);
    Disruption removal = cluster.operatorState().journal().scaleDown().orElseThrow();
    cluster.operatorState(
        cluster.operatorState().withJournal(_ -> new Journal(List.of(removal.withStage(stage)))));
    loseVolume(withoutCluster(cluster.without("demo-0-1")), "demo-0-1");

    assertThat(required(cluster)).isEqualTo(new RequiredMembers(pods("0 2"), 2));
    assertThat(cluster.lastResult().events())
        .anyMatch(event -> event.reason().equals("ScaleDownRolledBack"));
    assertThat(ScaleUpCalculator.replicas(cluster.observed())).containsExactly(3);
    assertThat(loss(cluster)).isEmpty();
  }

  @Test
  void removedPodReturnsIfAnotherPodFindsItsDiskEmpty() {
    TestCluster cluster = withoutCluster(scalingDown(true));
    cluster.pod("demo-0-1").reportMissingData().server(ServerContainerState.RUNNING).unreachable();

    assertThat(ScaleUpCalculator.replicas(cluster.withHistoryUpdated().observed()))
        .containsExactly(3);
  }

  @ParameterizedTest(name = "{0} migrations are reported")
  @ValueSource(strings = {"7", "0"})
  void removedPodReturnsIfThatEndsAnOutageWhateverTheCountersSay(String migrations) {
    TestCluster cluster = withoutCluster(scalingDown(true).without("demo-0-1"));
    cluster.reporting(MIGRATIONS, migrations).reporting("statistics/heartbeat_connections", "0");

    assertThat(required(cluster)).isEqualTo(new RequiredMembers(pods("0 1 2"), 2));
    assertThat(ScaleUpCalculator.replicas(cluster.observed())).containsExactly(3);
  }

  @Test
  void statusBlamesAnotherToolOnlyForAScaleDownThatIsNotTheOperatorsOwn() {
    TestCluster cluster = withoutCluster(scalingDown(true).without("demo-0-1"));
    cluster.reconcile();
    cluster.reconcile();
    assertThat(cluster.status().problem(Reason.STATEFUL_SET_SCALED_DOWN)).isEmpty();
    assertThat(cluster.lastResult().events())
        .noneMatch(event -> event.message().contains("other than"));

    cluster.replicas("demo-0", 3).reconcile();
    cluster.replicas("demo-0", 2).reconcile();
    assertThat(cluster.status().problem(Reason.STATEFUL_SET_SCALED_DOWN)).isPresent();
  }

  @Test
  void removedPodStaysAwayIfTheOthersWereSeenToFinishTheirMigrations() {
    TestCluster cluster = scalingDown(true);
    cluster.reporting(MIGRATIONS, "0").pod("demo-0-1").server(ServerContainerState.JOINING);
    cluster.withHistoryUpdated();

    withoutCluster(cluster.without("demo-0-1"));
    assertThat(required(cluster)).isEqualTo(new RequiredMembers(pods("0 1"), 1));
    assertThat(ScaleUpCalculator.replicas(cluster.observed())).containsExactly(2);
  }

  @Test
  void removedPodReturnsIfOneOfTheLastTwoServersIsCutOff() {
    TestCluster cluster = withoutCluster(scalingDown(true));

    cluster.reporting("statistics/heartbeat_connections", "0").withHistoryUpdated();

    assertThat(cluster.operatorState().disruption().podsToRestore()).isEqualTo(pods("2"));
  }

  @Test
  void removedPodStaysAwayWhileItCannotEndTheOutage() {
    TestCluster cluster = withoutCluster(scalingDown(4, true));
    cluster.reporting("statistics/heartbeat_connections", "0");

    cluster.reconcile();
    assertThat(ScaleUpCalculator.replicas(cluster.observed())).containsExactly(3);

    cluster.withUnappliedSpec(spec(4, 2)).withHistoryUpdated();
    assertThat(cluster.operatorState().journal().scaleDown()).as("after a revert").isEmpty();
  }

  @Test
  void podWithoutDataWaitsForThePodToWhichItHasGivenCopies() {
    TestCluster cluster = stable(3, 2);
    replaceWithEmptyPod(cluster, "demo-0-2");
    migrating(cluster, "A1");

    withoutCluster(cluster.without("demo-0-2"));
    cluster.pod("demo-0-0").reportMissingData().server(ServerContainerState.RUNNING).unreachable();
    assertThat(required(cluster)).isEqualTo(new RequiredMembers(pods("0 1 2"), 3));
  }

  @Test
  void partlyFilledPodIsRequiredOnceItsSourceIsLost() {
    TestCluster cluster = stable(3, 2);
    replaceWithEmptyPod(cluster, "demo-0-2");
    migrating(cluster, "A1");

    loseVolume(withoutCluster(cluster.without("demo-0-1").without("demo-0-2")), "demo-0-1");

    assertThat(required(cluster)).isEqualTo(new RequiredMembers(pods("0 2"), 2));
    assertThat(loss(cluster)).contains(PossibleDataLoss.Kind.STORAGE_LOST);
  }

  @Test
  void factorThatIsNotLoweredYetKeepsTheProtection() {
    TestCluster cluster = stable(2, 2).without("demo-0-1");
    cluster.joined("A1").reporting("namespace/test/effective_replication_factor", "1").reconcile();

    cluster.without("demo-0-0").withUnappliedSpec(spec(1, 1));

    assertThat(required(cluster)).isEqualTo(new RequiredMembers(pods("0"), 1));
    assertThat(cluster.observed().configMapEntry(0, StartupFiles.MEMBERS_HAVE_DATA)).isPresent();
  }

  @Test
  void deletedStatefulSetDoesNotEndTheWaitToLowerTheFactor() {
    TestCluster cluster = stable(3, 2).withUnappliedSpec(spec(1, 1));
    cluster.podNames().forEach(cluster::without);

    cluster.withoutObject(cluster.observed().names().statefulSet(0));

    assertThat(DeferredFactors.of(cluster.safety())).containsEntry("test", 2);
  }

  @Test
  void factorIsLoweredOnlyAfterTheScaleDownIsVerified() {
    TestCluster cluster = scalingDown(true).withUnappliedSpec(spec(2, 1));

    assertThat(DeferredFactors.of(cluster.safety())).containsEntry("test", 2);
  }

  @ParameterizedTest
  @CsvSource({"false,false,1", "true,false,2", "true,true,1"})
  void factorIsNotLoweredWhileAPodIsAwayUnlessANodeIsFull(boolean isAway, String full, int factor) {
    TestCluster cluster =
        stable(3, 2)
            .withUnappliedSpec(
                ClusterSpec.read(
                    spec(3, 1).document().overlaidBy(Doc.of("{enableDynamicConfigUpdate: true}"))));
    if (isAway) {
      cluster.without("demo-0-2").joined("A1");
    }
    cluster.reporting("namespace/test/stop_writes", full);

    assertThat(DeferredFactors.inEffect(cluster.safety()).byNamespace())
        .containsEntry("test", factor);
    assertThat(cluster.reconcile().mode().toString().contains("stable again with demo-0-2"))
        .isEqualTo(factor == 2);
  }

  @ParameterizedTest
  @CsvSource({
    "3,2,4,true,2",
    "3,2,3 4,true,3",
    "3,2,3 4,false,2",
    "4,3,3 4,true,3",
    "4,3,2 3 4,true,4",
    "2,3,2 3 4,true,3"
  })
  void factorIsNotLoweredToTheNumberOfPodsThatAreRefilling(
      int present, int desired, String left, boolean areBack, int expected) {
    TestCluster cluster = stable(5, present).withUnappliedSpec(spec(5, desired));
    pods(left).forEach(areBack ? pod -> replaceWithEmptyPod(cluster, pod) : cluster::without);
    cluster.joined("A1").reporting("namespace/test/replication-factor", String.valueOf(present));

    assertThat(DeferredFactors.inEffect(cluster.safety()).byNamespace())
        .containsEntry("test", expected);
  }

  @Test
  void pvcWithoutAPodIsCurrentUntilTheOtherNodesHaveItsRecords() {
    TestCluster cluster = stable(3, 2).without("demo-0-2");
    Pvc last = cluster.context().pvcs().all().getLast();
    assertThat(cluster.safety().mayBeCurrent(last)).isTrue();
    assertThat(scalingDown(false).safety().mayBeCurrent(last)).isTrue();

    recovered(cluster, "A1");
    assertThat(cluster.safety().mayBeCurrent(last)).isFalse();
  }

  @Test
  void singleNodeNeedsOnlyOneOfTwoPodsThatMayHaveJoinedUnseen() {
    TestCluster cluster = stable(1, 1).withSpec(spec(3, 2));
    pods("1 2").forEach(pod -> cluster.addPod(pod, 0, "A1"));
    cluster.podNames().forEach(pod -> cluster.pod(pod).terminating().unreachable());

    cluster.withPvcs();

    assertThat(couldHoldAllCopies(cluster, "2")).isFalse();
    assertThat(couldHoldAllCopies(cluster, "1 2")).isTrue();
  }

  @Test
  void olderCopiesAreRequiredOnceAllCurrentCopiesAreLost() {
    TestCluster cluster = stable(4, 2).without("demo-0-3");
    recovered(cluster, "A1");

    loseVolume(withoutCluster(cluster.without("demo-0-2")), "demo-0-2");
    assertThat(required(cluster)).isEqualTo(new RequiredMembers(pods("0 1"), 2));

    loseVolume(cluster.without("demo-0-1"), "demo-0-1");
    assertThat(required(cluster)).isEqualTo(new RequiredMembers(pods("0 3"), 2));
  }

  @ParameterizedTest
  @CsvSource({"4,3,0 1 2 3", "3,3,0 1 2", "3,0 1 2 3,0 1 2 3"})
  void podMayHaveJoinedAndStoppedBetweenTwoObservations(
      String size, String stopping, String expected) {
    TestCluster cluster = stable(3, 2).withSpec(spec(4, 2));
    cluster.addPod("demo-0-3", 0, "A1");
    cluster.joined("A1").reporting(MIGRATIONS, "7").reporting("statistics/cluster_size", size);

    pods(stopping).forEach(pod -> cluster.pod(pod).terminating().unreachable());

    assertThat(records(cluster.withPvcs()).holders()).isEqualTo(pods(expected));
  }

  @ParameterizedTest
  @CsvSource({"data,0,test", "local,0 1 2,cache", "logs,0 1 2,''"})
  void onlyThePvcOfAProtectedNamespaceEndsTheWaitForAPod(
      String volume, String required, String reported) {
    String patch =
        """
        {lifecycle: {cacheNamespaces: [cache]},
         aerospikeConfig: {namespaces: [
           {name: test, storage-engine: {type: device, file: /data/test, filesize: 1G}},
           {name: cache, storage-engine: {type: device, file: /local/cache, filesize: 1G}}]},
         storage: {volumes: [
           {name: data, source: {persistentVolume: {size: 10Gi}}, aerospike: {path: /data}},
           {name: local, source: {persistentVolume: {size: 10Gi}}, aerospike: {path: /local}},
           {name: logs, source: {persistentVolume: {size: 10Gi}}, aerospike: {path: /logs}}]}}
        """;
    TestCluster cluster =
        TestCluster.stable(ClusterSpec.read(spec(3, 2).document().overlaidBy(Doc.of(patch))));
    cluster
        .podNames()
        .forEach(
            pod ->
                cluster.pod(pod).responses().namespace("cache", 3).set("namespaces", "test;cache"));
    cluster.withPvcs();

    pods("1 2").forEach(pod -> cluster.without(pod).withoutObject(ObjectNames.pvc(volume, pod)));

    assertThat(RequiredMembers.of(cluster.safety()).orElseThrow().pods()).isEqualTo(pods(required));
    assertThat(
            Stream.of("cache", "test")
                .filter(name -> !emptied(cluster, name).isEmpty())
                .collect(Collectors.joining(" ")))
        .isEqualTo(reported);
  }

  @ParameterizedTest
  @CsvSource({"test,false", "other,true"})
  void refillEmptiesTheStoreOfItsNamespacesOnlyOnce(String refilled, boolean intact) {
    TestCluster cluster = stable(3, 2);
    Uid previous = cluster.observed().pod("demo-0-2").orElseThrow().uid();
    cluster
        .addPod("demo-0-2", 0, "A1")
        .server(ServerContainerState.ABSENT)
        .refill("", Optional.of(ObservedRefill.EMPTIED));
    Refill refill =
        new Refill(
            "demo-0-2",
            previous,
            cluster.observed().pod("demo-0-2").map(ObservedPod::uid),
            cluster.safety().uids(pods("0 1")),
            new RefillPlan(List.of(refilled), false),
            cluster.now(),
            Refill.Stage.AUTHORIZED,
            "");
    cluster.operatorState(
        cluster.operatorState().withDisruption(state -> state.withRefill(refill)));
    cluster.joined("A1").reporting(MIGRATIONS, "7").withHistoryUpdated();
    assertThat(records(cluster).intact().contains("demo-0-2")).isEqualTo(intact);

    cluster.pod("demo-0-2").server(ServerContainerState.READY);
    migrating(cluster, "A2");
    cluster.without("demo-0-2").withHistoryUpdated();
    assertThat(records(cluster).intact()).as("partly filled").contains("demo-0-2");
    assertThat(records(cluster).couldHoldAllCopies(pods("0"))).isEqualTo(!intact);
  }

  @Test
  void consentDoesNotNameAPodThatIsBackWithItsRecords() {
    TestCluster cluster = stable(4, 2).without("demo-0-3");
    cluster.pod("demo-0-1").restartContainer();
    replaceWithEmptyPod(cluster, "demo-0-2");

    assertThat(atRisk(cluster)).isEqualTo(Loss.onlyOn(pods("0 2 3")));
  }

  @ParameterizedTest
  @CsvSource({"1,test", "3,test:demo-0-0"})
  void consentForABrokenPodWithOneReplicaDoesNotCoverTheNextPod(int size, String entry) {
    Effect repair = new Effect(pods("0"), Effect.Stops.UNREADY_POD, Effect.Returns.AS_SPECIFIED);
    TestCluster cluster = TestCluster.stable(Clusters.spec(size), 1);

    assertThat(new DepartingPods(cluster.safety().with(repair), "test").atRisk().entries("test"))
        .containsExactly(entry);
  }

  @Test
  void consentDoesNotHideTheWritesThatACrashHasLost() {
    TestCluster cluster = stable(3, 2).withSpec(TestCluster.changed(spec(3, 2)));
    cluster.accept(Loss.onlyOn(pods("1 2")), "test");
    pods("1 2").forEach(pod -> cluster.pod(pod).restartContainer());

    cluster.joined("A1").reporting("service/min-cluster-size", "2");

    assertThat(loss(cluster)).contains(PossibleDataLoss.Kind.RECENT_WRITES);
  }

  @Test
  void podThatHasJustJoinedMayHoldTheOnlyCopies() {
    TestCluster cluster = stable(3, 2).withSpec(spec(5, 2));
    join(cluster, "demo-0-3", "demo-0-4");

    cluster.without("demo-0-4");
    assertThat(DepartingPods.haveCopiesElsewhere(cluster.safety(), pods("4"))).isTrue();
    assertThat(DepartingPods.mayHoldOnlyCopy(cluster.safety()).test("demo-0-5", "test")).isFalse();

    replaceWithEmptyPod(cluster, "demo-0-3");
    assertThat(DepartingPods.haveCopiesElsewhere(cluster.safety(), pods("4"))).isFalse();
    assertThat(DepartingPods.mayHoldOnlyCopy(cluster.safety()).test("demo-0-4", "test")).isTrue();
  }

  private static List<String> emptied(TestCluster cluster, String namespace) {
    return records(cluster, namespace).mayBeLost();
  }

  private static TestCluster loseNodeOf(TestCluster cluster, String pod) {
    cluster.pod(pod).server(ServerContainerState.UNKNOWN);
    cluster.joined("A2").pod(pod).unreachable();
    return cluster;
  }

  private static TestCluster grownFromOnePod() {
    TestCluster cluster = stable(1, 1).withCopies(2).withSpec(spec(3, 2));
    join(cluster, "demo-0-1", "demo-0-2");
    return cluster;
  }

  private static boolean couldHoldAllCopies(TestCluster cluster, String ordinals) {
    return cluster.safety().records().couldHoldAllCopies(pods(ordinals), "test");
  }

  private static List<String> departing(TestCluster cluster, String... targets) {
    return new DepartingPods(cluster.safety().evicting(List.of(targets)), "test").names();
  }

  private static Loss atRisk(TestCluster cluster) {
    return new DepartingPods(cluster.safety().evicting(pods("0")), "test").atRisk();
  }

  private static RequiredMembers required(TestCluster cluster) {
    cluster.reconcile();
    return RequiredMembers.of(cluster.safety()).orElseThrow();
  }

  private static int minimum(TestCluster cluster) {
    cluster.reconcile();
    return MinClusterSize.of(cluster.safety()).size();
  }

  private static Optional<PossibleDataLoss.Kind> loss(TestCluster cluster) {
    cluster.reconcile();
    return cluster.operatorState().possibleDataLoss().map(PossibleDataLoss::kind);
  }
}
