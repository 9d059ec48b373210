package io.acko.domain.disruption;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.PvcFixtures;
import io.acko.domain.Statuses;
import io.acko.domain.TestCluster;
import io.acko.domain.disruption.checks.DisruptionGuard;
import io.acko.domain.disruption.facts.DataLossOverride.Loss;
import io.acko.domain.disruption.facts.DisruptionRequest;
import io.acko.domain.disruption.facts.MinClusterSize;
import io.acko.domain.disruption.facts.RecordHolders;
import io.acko.domain.disruption.facts.RequiredMembers;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonPrinter;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.spec.Uid;
import io.acko.domain.state.scaleup.ScaleUpCalculator;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.PossibleDataLoss;
import io.acko.domain.status.RestartReason;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests where the operator believes the records are, and what follows from that belief. */
class RecordHoldersTest {
  private static final String MIGRATIONS = "statistics/migrate_partitions_remaining";

  @ParameterizedTest
  @CsvSource({"2,0,false", "2,0 3,true", "3,0 3,false", "3,0 1 3,true", "1,2,true"})
  void asManyPodsAsReplicasCouldHoldAllCopies(int replicas, String ordinals, boolean expected) {
    assertThat(couldHoldAllCopies(stable(4, replicas), ordinals)).isEqualTo(expected);
  }

  @Test
  void loweredFactorCountsAtOnce() {
    TestCluster cluster = stable(4, 2).reporting("namespace/test/replication-factor", "1");

    assertThat(couldHoldAllCopies(cluster, "0")).isTrue();
  }

  @Test
  void withoutAHistoryAnyPodCouldHoldAllCopies() {
    assertThat(couldHoldAllCopies(stable(4, 2).status(ClusterStatus.NONE), "0")).isTrue();
    assertThat(RecordHolders.of(stable(4, 2).safety(), "other")).isEmpty();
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

  @Test
  void recoveryDoesNotRestoreANamespaceWithOneReplica() {
    TestCluster cluster = stable(3, 1).without("demo-0-2");
    loseVolume(cluster, "demo-0-2");

    recovered(cluster, "A1");

    assertThat(couldHoldAllCopies(cluster, "2")).isTrue();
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
    assertThat(holders(cluster).intact()).isEqualTo(pods("0 1"));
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
  }

  @Test
  void lossOfTwoPodsThatHaveJustJoinedIsReported() {
    TestCluster cluster = stable(3, 2).withSpec(spec(5, 2));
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
  @CsvSource({"2,true", "3,false"})
  void emptiedPodMayHaveTakenThePlaceOfARestartedOne(String itsMinimum, boolean reported) {
    TestCluster cluster = stable(3, 2);
    replaceWithEmptyPod(cluster, "demo-0-2");
    cluster.addPod("demo-0-1", 0, "A1");

    cluster.joined("A1").reporting("service/min-cluster-size", "2");
    cluster.pod("demo-0-2").responses().set("service/min-cluster-size", itsMinimum);

    assertThat(loss(cluster))
        .isEqualTo(Optional.of(PossibleDataLoss.Kind.OVERWRITTEN).filter(_ -> reported));
  }

  @ParameterizedTest
  @MethodSource("io.acko.domain.disruption.DataLossOverrideTest#losses")
  void noConsentLowersTheMinimumOrHidesAnotherLoss(Loss accepted) {
    TestCluster cluster = stable(3, 2).withSpec(TestCluster.changed(spec(3, 2)));
    cluster.accept(accepted, "test").without("demo-0-0").without("demo-0-1").joined("A1");

    assertThat(minimum(cluster)).isEqualTo(2);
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
    assertThat(RecordHolders.lostInPlannedRestart(cluster.safety())).containsExactly("test");
    assertThat(holders(cluster).findsOldFiles("demo-0-0", "test").is(false)).isTrue();
    assertThat(holders(cluster).protectedReplicas()).isEmpty();
  }

  @Test
  void podThatIsRecreatedWithOtherFilesHasLostItsRecords() {
    TestCluster cluster = stable(3, 2);
    cluster.withSpec(
        ClusterSpec.read(
            Doc.of(JsonPrinter.print(cluster.spec().document()).replace(".dat", "-new.dat"))));
    assertThat(holders(cluster).findsOldFiles("demo-0-0", "test").is(true)).isTrue();
    assertThat(lossOnStop(cluster)).isPresent();

    cluster.without("demo-0-0");
    assertThat(holders(cluster).findsOldFiles("demo-0-0", "test").known()).isEmpty();
    assertThat(holders(cluster).intact()).isEqualTo(pods("0 1 2"));

    cluster.addPod("demo-0-0", 0, "A1");
    assertThat(holders(cluster).intact()).isEqualTo(pods("1 2"));
  }

  @Test
  void podWhosePvcIsBeingDeletedKeepsItsRecordsUntilItStops() {
    TestCluster cluster = stable(3, 2);
    cluster.withObject(PvcFixtures.terminating(pvc(cluster, "demo-0-0")));
    assertThat(holders(cluster).intact()).isEqualTo(pods("0 1 2"));

    cluster.without("demo-0-0");

    assertThat(holders(cluster).intact()).isEqualTo(pods("1 2"));
  }

  private static TestCluster grownFromOnePod() {
    TestCluster cluster = stable(1, 1).withCopies(2).withSpec(spec(3, 2));
    join(cluster, "demo-0-1", "demo-0-2");
    return cluster;
  }

  private static ClusterSpec spec(int size, int replicas) {
    return TestCluster.withReplicationFactor(Clusters.persistent(size), replicas);
  }

  private static TestCluster stable(int size, int replicas) {
    TestCluster cluster = TestCluster.stable(Clusters.persistent(size), replicas).withPvcs();
    cluster.reconcile();
    return cluster.status(Statuses.applied(cluster.status(), cluster.spec().document()));
  }

  private static void join(TestCluster cluster, String... pods) {
    Stream.of(pods).forEach(pod -> cluster.addPod(pod, 0, "A1"));
    cluster.joined("A1").reporting(MIGRATIONS, "7").withPvcs().reconcile();
  }

  private static void migrating(TestCluster cluster, String key) {
    cluster.later(Duration.ofSeconds(5)).joined(key).reporting(MIGRATIONS, "7").reconcile();
  }

  private static void recovered(TestCluster cluster, String key) {
    cluster.later(Duration.ofSeconds(5)).joined(key).reconcile();
  }

  /** Makes the running servers orphans, as when fewer of them run than their minimum. */
  private static TestCluster withoutCluster(TestCluster cluster) {
    return cluster
        .reporting("statistics/cluster_is_member", "false")
        .reporting("statistics/cluster_key", "0")
        .reporting("statistics/cluster_size", "0");
  }

  private static ObservedObject pvc(TestCluster cluster, String pod) {
    return cluster.observed().object(ObjectNames.pvc("data", pod)).orElseThrow();
  }

  private static void loseVolume(TestCluster cluster, String pod) {
    cluster.withoutObject(pvc(cluster, pod).ref());
  }

  private static void replaceWithEmptyPod(TestCluster cluster, String pod) {
    ObservedObject old = pvc(cluster, pod);
    cluster.withObject(
        new ObservedObject(
            old.ref(),
            new Uid("new-" + pod),
            old.version(),
            Optional.empty(),
            /* terminating= */ false,
            old.body()));
    cluster.addPod(pod, 0, "A1");
  }

  private static List<String> pods(String ordinals) {
    return Stream.of(ordinals.split(" ")).map(ordinal -> "demo-0-" + ordinal).toList();
  }

  private static RecordHolders holders(TestCluster cluster) {
    return RecordHolders.latest(cluster.safety()).orElseThrow();
  }

  private static boolean couldHoldAllCopies(TestCluster cluster, String ordinals) {
    return RecordHolders.couldHoldAllCopies(cluster.safety(), pods(ordinals), "test");
  }

  private static List<String> departing(TestCluster cluster, String... targets) {
    return RecordHolders.departing(cluster.safety().evicting(List.of(targets)), "test");
  }

  private static Loss atRisk(TestCluster cluster) {
    return RecordHolders.atRisk(cluster.safety().evicting(pods("0")), "test");
  }

  private static Optional<String> lossOnStop(TestCluster cluster) {
    return RecordHolders.lossOnStop(cluster.safety().evicting(pods("0")), "test");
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
