package io.acko.domain.disruption;

import static io.acko.domain.disruption.PersistentClusters.MIGRATIONS;
import static io.acko.domain.disruption.PersistentClusters.loseVolume;
import static io.acko.domain.disruption.PersistentClusters.pods;
import static io.acko.domain.disruption.PersistentClusters.pvc;
import static io.acko.domain.disruption.PersistentClusters.recovered;
import static io.acko.domain.disruption.PersistentClusters.replaceWithEmptyPod;
import static io.acko.domain.disruption.PersistentClusters.spec;
import static io.acko.domain.disruption.PersistentClusters.stable;
import static io.acko.domain.disruption.PersistentClusters.withoutCluster;
import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Doc;
import io.acko.domain.TestCluster;
import io.acko.domain.disruption.facts.DataLossOverride.Loss;
import io.acko.domain.disruption.facts.DisruptionRequest;
import io.acko.domain.disruption.tracking.DisruptionStateTracker;
import io.acko.domain.failure.Reading;
import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.KubernetesNodeHealth.State;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.placement.Placements;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.Disruption;
import io.acko.domain.status.Journal;
import io.acko.domain.status.NamespaceHistory;
import io.acko.domain.status.PossibleDataLoss;
import io.acko.domain.status.PossibleDataLoss.Kind;
import io.acko.domain.status.RestartReason;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which loss the status reports, and for how long. */
class DataLossDetectorTest {
  private static final String MINIMUM = "service/min-cluster-size";

  @ParameterizedTest(name = "the pods were last reported as {0}")
  @EnumSource(names = {"UNKNOWN", "RUNNING"})
  void podsThatStartElsewhereAfterAPowerLossAreReported(ServerContainerState lastReported) {
    TestCluster cluster = onNodes(settled(3, 2));
    pods("1 2").forEach(pod -> cluster.pod(pod).server(lastReported));
    withoutCluster(cluster).withNodeState(State.UNREACHABLE, "demo-0-1", "demo-0-2");
    assertThat(loss(cluster)).as("while the servers may run").isEmpty();

    replace(cluster, "1 2").withNodeState(State.READY);

    assertThat(loss(cluster)).contains(report(cluster, Kind.RECENT_WRITES, "1 2"));
  }

  @ParameterizedTest
  @CsvSource({"DELETED,true", "READY,false"})
  void podsThatWereReplacedWithoutTheOperatorAreReportedIfTheirNodesAreLost(
      State nodes, boolean reported) {
    TestCluster cluster = replace(onNodes(settled(3, 2)), "1 2");

    cluster.withNodeState(nodes, "demo-0-1", "demo-0-2");

    assertThat(loss(cluster).isPresent()).isEqualTo(reported);
  }

  @ParameterizedTest(name = "the others report a cluster of {0}")
  @CsvSource({"3,true", "4,false"})
  void serverOnALostNodeCountsIfAnotherWasKilledAndTheClusterLacksIt(
      String size, boolean reported) {
    TestCluster cluster = settled(4, 2);
    cluster.pod("demo-0-2").restartContainer();
    cluster.pod("demo-0-3").server(ServerContainerState.UNKNOWN);
    cluster.joined("A1").reporting(MINIMUM, "3").reporting("statistics/cluster_size", size);

    assertThat(loss(cluster))
        .isEqualTo(Optional.of(report(cluster, Kind.RECENT_WRITES, "2 3")).filter(_ -> reported));
  }

  @Test
  void twoCrashesWithARecoveryInBetweenLoseNothing() {
    TestCluster cluster = settled(4, 2);
    cluster.pod("demo-0-3").server(ServerContainerState.UNKNOWN);
    recovered(cluster, "A1");
    cluster.without("demo-0-3").pod("demo-0-2").restartContainer();

    assertThat(loss(cluster.joined("A2").reporting(MINIMUM, "2"))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void oneKilledServerIsReportedIfAllOthersHaveStoppedToo(boolean isKilled) {
    TestCluster cluster = settled(3, 2).without("demo-0-0").without("demo-0-1");
    if (isKilled) {
      cluster.pod("demo-0-2").down("Error");
    } else {
      cluster.without("demo-0-2");
    }

    assertThat(loss(cluster))
        .isEqualTo(Optional.of(report(cluster, Kind.RECENT_WRITES, "2")).filter(_ -> isKilled));
  }

  @Test
  void reportKeepsItsTimeDuringTheIncidentAndEndsAfterADay() {
    TestCluster cluster = settled(3, 2);
    pods("1 2").forEach(pod -> loseVolume(cluster.without(pod), pod));
    PossibleDataLoss first = loss(withoutCluster(cluster)).orElseThrow();

    assertThat(loss(cluster.later(Duration.ofHours(23)))).contains(first);
    assertThat(loss(cluster.later(Duration.ofHours(1)))).isEmpty();
  }

  @Test
  void reportAlsoNamesThePodThatHadReturnedEmptyBeforeTheLoss() {
    TestCluster cluster = settled(4, 2);
    replaceWithEmptyPod(cluster, "demo-0-1");
    assertThat(loss(cluster.joined("A1").reporting(MINIMUM, "4").reporting(MIGRATIONS, "7")))
        .isEmpty();

    loseVolume(cluster.without("demo-0-2"), "demo-0-2");

    assertThat(loss(withoutCluster(cluster))).contains(report(cluster, Kind.STORAGE_LOST, "1 2"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void restartedServerThatWasSeenInACompleteClusterHasNotReturnedLate(boolean restartsAgain) {
    TestCluster cluster = settled(3, 2);
    loseVolume(cluster.without("demo-0-1"), "demo-0-1");
    cluster.addPod("demo-0-2", 0, "A1");
    loss(cluster.joined("A1").reporting(MINIMUM, "2").reporting(MIGRATIONS, "7"));
    if (restartsAgain) {
      cluster.pod("demo-0-2").restartContainer();
    }

    cluster.addPod("demo-0-1", 0, "A2");
    cluster.joined("A2").reporting(MINIMUM, "2").reporting(MIGRATIONS, "7");

    assertThat(loss(cluster).orElseThrow().kind())
        .isEqualTo(restartsAgain ? Kind.OVERWRITTEN : Kind.RECENT_WRITES);
  }

  @Test
  void laterLossInAnotherNamespaceIsAddedToTheReport() {
    TestCluster cluster = settled(3, 2).later(Duration.ofSeconds(5));
    PossibleDataLoss earlier =
        new PossibleDataLoss(List.of("other"), pods("0"), cluster.now(), Kind.STORAGE_LOST);
    cluster.operatorState(cluster.operatorState().withPossibleDataLoss(Optional.of(earlier)));

    pods("1 2").forEach(pod -> loseVolume(cluster.without(pod), pod));

    assertThat(loss(withoutCluster(cluster)))
        .contains(
            new PossibleDataLoss(
                List.of("other", "test"), pods("0 1 2"), earlier.time(), Kind.STORAGE_LOST));
  }

  @Test
  void laterIncidentGetsItsOwnTime() {
    TestCluster cluster = crash(settled(3, 2), "1 2", "A1");
    loss(cluster);

    crash(cluster.later(Duration.ofHours(1)), "1 2", "A2");

    assertThat(loss(cluster)).contains(report(cluster, Kind.RECENT_WRITES, "1 2"));
  }

  @Test
  void reportGrowsWithTheIncident() {
    TestCluster cluster = crash(settled(4, 2), "1 2", "A1").reporting(MIGRATIONS, "7");
    assertThat(loss(cluster)).contains(report(cluster, Kind.RECENT_WRITES, "1 2"));
    crash(cluster, "3", "A2").reporting(MIGRATIONS, "7");
    assertThat(loss(cluster)).contains(report(cluster, Kind.RECENT_WRITES, "1 2 3"));

    cluster.without("demo-0-0").without("demo-0-1").without("demo-0-2").joined("A3");
    assertThat(loss(cluster)).contains(report(cluster, Kind.OVERWRITTEN, "0 1 2"));
  }

  @Test
  void reportOfOverwrittenRecordsDoesNotShrinkWhenAPodReturns() {
    TestCluster cluster = settled(4, 2);
    pods("1 2 3").forEach(cluster::without);
    PossibleDataLoss first = loss(cluster.joined("A1")).orElseThrow();

    cluster.addPod("demo-0-1", 0, "A2");

    assertThat(loss(cluster.joined("A2").reporting(MINIMUM, "3"))).contains(first);
  }

  @Test
  void lostWritesDoNotDisplaceAMoreSeriousReport() {
    TestCluster cluster = settled(3, 2);
    pods("1 2").forEach(pod -> replaceWithEmptyPod(cluster, pod));
    PossibleDataLoss first = loss(cluster.joined("A1")).orElseThrow();

    crash(cluster.later(Duration.ofHours(1)), "1 2", "A2");

    assertThat(loss(cluster)).contains(first);
  }

  @Test
  void overwrittenRecordsDisplaceTheReportOfAnEarlierIncident() {
    TestCluster cluster = settled(3, 2);
    pods("1 2").forEach(pod -> replaceWithEmptyPod(cluster, pod));
    loss(cluster.joined("A1"));

    cluster.later(Duration.ofHours(1)).without("demo-0-1").without("demo-0-2").joined("A2");

    assertThat(loss(cluster)).contains(report(cluster, Kind.OVERWRITTEN, "1 2"));
  }

  @ParameterizedTest
  @CsvSource({"B1,true", "A1,false"})
  void splitIsReportedEvenIfEachSideHasEveryRecord(String keyOfOtherSide, boolean reported) {
    TestCluster cluster = settled(4, 3).joined("A1");
    cluster.reporting("statistics/cluster_size", reported ? "2" : "4");
    pods("2 3")
        .forEach(pod -> cluster.pod(pod).responses().set("statistics/cluster_key", keyOfOtherSide));

    assertThat(loss(cluster))
        .isEqualTo(Optional.of(report(cluster, Kind.OVERWRITTEN, "0 1 2 3")).filter(_ -> reported));
  }

  @Test
  void acceptedLossIsReportedOnlyUntilTheClusterIsStable() {
    TestCluster cluster = settled(3, 2).withSpec(TestCluster.changed(spec(3, 2)));
    cluster.accept(Loss.onlyOn(pods("1 2")), "test");
    pods("1 2").forEach(pod -> replaceWithEmptyPod(cluster, pod));

    assertThat(loss(cluster.joined("A1").reporting(MIGRATIONS, "7")))
        .contains(report(cluster, Kind.STORAGE_LOST, "1 2"));
    assertThat(loss(cluster.joined("A1"))).isEmpty();
  }

  @ParameterizedTest(name = "{0} return")
  @CsvSource({"1 2,false", "1,true"})
  void reportIsDroppedWhenEnoughVolumesReturnUnderNewPvcs(String returned, boolean reported) {
    TestCluster cluster = settled(4, 2);
    List<ObservedObject> old = pods(returned).stream().map(pod -> pvc(cluster, pod)).toList();
    pods("1 2 3").forEach(pod -> loseVolume(cluster.without(pod), pod));
    assertThat(loss(withoutCluster(cluster))).isPresent();

    for (ObservedObject pvc : old) {
      String bound =
          "{spec: {volumeName: pvc-%s}, status: {phase: Bound}}".formatted(pvc.uid().text());
      cluster.withObject(
          new ObservedObject(
              pvc.ref(),
              new Uid("new-" + pvc.ref().name()),
              pvc.version(),
              Optional.empty(),
              /* terminating= */ false,
              pvc.body().overlaidBy(Doc.of(bound))));
    }

    assertThat(loss(cluster).isPresent()).isEqualTo(reported);
  }

  @ParameterizedTest(name = "the operator restarts {0}")
  @CsvSource({"2,false", "1,true"})
  void consentToLoseUpdatesCoversOnlyThePodThatTheOperatorStops(String target, boolean reported) {
    TestCluster cluster = settled(3, 1).withSpec(TestCluster.changed(spec(3, 1)));
    Disruption restart =
        new Disruption(
            DisruptionRequest.restart(pods(target), RestartReason.CONFIG_CHANGED).type(),
            cluster.safety().uids(pods(target)),
            /* wasReady= */ true,
            TestCluster.KEY,
            cluster.now(),
            Disruption.Stage.STARTED);
    cluster.operatorState(cluster.operatorState().withJournal(_ -> new Journal(List.of(restart))));

    cluster.accept(Loss.UPDATES, "test").without("demo-0-2").joined("A1");

    assertThat(loss(cluster).isPresent()).isEqualTo(reported);
  }

  @Test
  void acceptedLossDoesNotHideLostWrites() {
    TestCluster cluster = settled(4, 2).withSpec(TestCluster.changed(spec(4, 2)));
    cluster.accept(Loss.onlyOn(pods("2 3")), "test");
    pods("2 3").forEach(pod -> loseVolume(cluster.without(pod), pod));
    pods("0 1").forEach(pod -> cluster.pod(pod).down("Error"));

    assertThat(loss(cluster)).contains(report(cluster, Kind.RECENT_WRITES, "0 1"));
  }

  @ParameterizedTest(name = "the restarted pod is back: {0}")
  @ValueSource(booleans = {true, false})
  void volumeThatIsLostBeforeARestartedPodHasCaughtUpMayTakeWritesAlong(boolean isBack) {
    TestCluster cluster = settled(4, 2).without("demo-0-2").without("demo-0-3");
    loseVolume(cluster, "demo-0-3");
    if (isBack) {
      cluster.addPod("demo-0-2", 0, "A1");
    }

    assertThat(loss(withoutCluster(cluster)))
        .isEqualTo(Optional.of(report(cluster, Kind.RECENT_WRITES, "2 3")).filter(_ -> isBack));
  }

  @Test
  void nodesThatStillReportTheOldKeyHaveOverwrittenNothing() {
    TestCluster cluster = settled(4, 2).without("demo-0-2").without("demo-0-3");

    assertThat(loss(cluster.joined(TestCluster.KEY))).isEmpty();
  }

  @Test
  void newPodThatServesAloneDoesNotSplitTheHolders() {
    TestCluster cluster = settled(3, 2).withSpec(TestCluster.changed(spec(4, 2))).joined("A1");
    cluster.reporting("statistics/cluster_size", "3").accept(Loss.onlyOn(pods("0 1 2")), "test");
    cluster.addPod("demo-0-3", 0, "B1").responses().set("statistics/cluster_size", "1");

    assertThat(loss(cluster)).isEmpty();
  }

  @Test
  void serverOnALostNodeDoesNotCountWhileItRespondsAsAMember() {
    TestCluster cluster = crash(settled(3, 2), "1", "A1");
    SortedMap<String, Reading<AerospikeNodeInfo>> responses =
        cluster.observed().aerospike().nodes();
    cluster.pod("demo-0-2").server(ServerContainerState.UNKNOWN);

    ObservedCluster observed = cluster.observed().withNodes(responses);

    assertThat(
            DisruptionStateTracker.update(observed, cluster.now())
                .operatorState()
                .possibleDataLoss())
        .isEmpty();
  }

  @Test
  void recoveryHasTheLowerFactorAndEachStoreHasItsOwnPvcs() {
    TestCluster cluster = settled(4, 3).without("demo-0-3").joined("A1");

    cluster.reporting("namespace/test/replication-factor", "2").withHistoryUpdated();

    NamespaceHistory history = PersistentClusters.records(cluster).history();
    assertThat(history.placements()).isEqualTo(Placements.of(pods("0 1 2"), 2));
    assertThat(history.stores().get("demo-0-0").pvcs()).containsOnlyKeys("data-demo-0-0");
  }

  @ParameterizedTest(name = "{0} restarted unobserved, with a minimum of {1}")
  @CsvSource({"0 1,1,true", "1,1,false", "0 1,2,false"})
  void twoPodsMayHaveServedInTurnsIfBothStoppedAndEitherReachesTheMinimum(
      String restarted, String minimum, boolean reported) {
    TestCluster cluster = replace(settled(2, 2), restarted).reporting(MINIMUM, minimum);

    assertThat(loss(cluster))
        .isEqualTo(Optional.of(report(cluster, Kind.OVERWRITTEN, "0 1")).filter(_ -> reported));
  }

  @ParameterizedTest(name = "the emptied pod has a minimum of {0}")
  @CsvSource({"2,OVERWRITTEN", "3,RECENT_WRITES"})
  void emptiedPodMayHaveServedWithoutARestartedPodUnlessItsMinimumWasRaised(
      String minimum, Kind kind) {
    TestCluster cluster = settled(3, 2);
    replaceWithEmptyPod(cluster, "demo-0-0");
    replace(cluster, "1").pod("demo-0-0").responses().set(MINIMUM, minimum);

    assertThat(loss(cluster)).contains(report(cluster, kind, "0 1"));
  }

  @Test
  void consentDoesNotHideTheLossOfAnEarlierIncident() {
    TestCluster cluster = settled(3, 2).withSpec(TestCluster.changed(spec(3, 2)));
    pods("1 2").forEach(pod -> replaceWithEmptyPod(cluster, pod));
    PossibleDataLoss first = loss(cluster.joined("A1").reporting(MIGRATIONS, "7")).orElseThrow();
    loss(cluster.later(Duration.ofMinutes(1)).joined("A1"));

    cluster.accept(Loss.onlyOn(pods("1 2")), "test");

    assertThat(loss(cluster)).contains(first);
  }

  /** Returns a cluster that became stable some time ago. */
  private static TestCluster settled(int size, int replicas) {
    return stable(size, replicas).later(Duration.ofMinutes(1));
  }

  /** Puts each pod on a Kubernetes node of the same name. */
  private static TestCluster onNodes(TestCluster cluster) {
    cluster.podNames().forEach(pod -> cluster.pod(pod).on(pod));
    return cluster.withHistoryUpdated();
  }

  private static TestCluster replace(TestCluster cluster, String ordinals) {
    pods(ordinals).forEach(pod -> cluster.addPod(pod, 0, "A1"));
    return cluster.joined("A1").reporting(MINIMUM, "2");
  }

  private static TestCluster crash(TestCluster cluster, String ordinals, String key) {
    pods(ordinals).forEach(pod -> cluster.pod(pod).restartContainer());
    return cluster.joined(key).reporting(MINIMUM, String.valueOf(cluster.podNames().size() - 1));
  }

  private static PossibleDataLoss report(TestCluster cluster, Kind kind, String ordinals) {
    return new PossibleDataLoss(List.of("test"), pods(ordinals), cluster.now(), kind);
  }

  private static Optional<PossibleDataLoss> loss(TestCluster cluster) {
    return cluster.withHistoryUpdated().operatorState().possibleDataLoss();
  }
}
