package io.acko.domain.disruption;

import static io.acko.domain.disruption.PersistentClusters.MIGRATIONS;
import static io.acko.domain.disruption.PersistentClusters.loseVolume;
import static io.acko.domain.disruption.PersistentClusters.pods;
import static io.acko.domain.disruption.PersistentClusters.records;
import static io.acko.domain.disruption.PersistentClusters.recovered;
import static io.acko.domain.disruption.PersistentClusters.replaceWithEmptyPod;
import static io.acko.domain.disruption.PersistentClusters.spec;
import static io.acko.domain.disruption.PersistentClusters.stable;
import static io.acko.domain.disruption.PersistentClusters.withSingleCopies;
import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.TestCluster;
import io.acko.domain.disruption.facts.MinClusterSize;
import io.acko.domain.disruption.records.NamespaceRecords;
import io.acko.domain.observation.PodProblem;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.placement.Placements;
import io.acko.domain.spec.ObjectNames;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests when the operator records other holders than those of the last stable cluster. */
class PlacementTrackerTest {
  @ParameterizedTest(name = "{0} is {1}: {2}")
  @CsvSource({
    "statistics/migrate_partitions_remaining, 0, 0 1 2",
    "statistics/migrate_partitions_remaining, 7, 0 1 2 3",
    "statistics/cluster_size, 4, 0 1 2 3"
  })
  void clusterHasRecoveredOnceAllMembersHaveFinishedTheirMigrations(
      String statistic, String value, String expected) {
    TestCluster cluster = stable(4, 2).without("demo-0-3").joined("A1");

    assertThat(holdersOf(cluster.reporting(statistic, value))).isEqualTo(pods(expected));
  }

  @Test
  void nodesThatStillReportTheOldKeyHaveNotRecovered() {
    TestCluster cluster = stable(4, 2).without("demo-0-3").joined(TestCluster.KEY);

    assertThat(holdersOf(cluster)).isEqualTo(pods("0 1 2 3"));
  }

  @Test
  void oneSideOfASplitHasNotRecovered() {
    TestCluster cluster = stable(4, 2).joined("A1").reporting("statistics/cluster_size", "3");
    cluster.pod("demo-0-3").responses().set("statistics/cluster_key", "B1");
    cluster.pod("demo-0-3").responses().set("statistics/cluster_size", "1");

    assertThat(holdersOf(cluster)).isEqualTo(pods("0 1 2 3"));
  }

  @ParameterizedTest
  @CsvSource({"false,0 1 2 3", "true,0 1"})
  void clusterRecoversWithoutTwoPodsOnlyIfTheirRecordsAreGone(boolean areGone, String expected) {
    TestCluster cluster = stable(4, 2).without("demo-0-2").without("demo-0-3").joined("A1");
    if (areGone) {
      pods("2 3").forEach(pod -> loseVolume(cluster, pod));
    }

    assertThat(holdersOf(cluster)).isEqualTo(pods(expected));
  }

  @ParameterizedTest(name = "{0} records, {1} migrations")
  @CsvSource({"0,0,false", "5,7,false", "5,0,true"})
  void clusterThatWasNeverStableGetsHoldersOnceItHasRecords(
      String records, String migrations, boolean hasHolders) {
    TestCluster cluster = TestCluster.fresh(spec(4, 2)).withPvcs().without("demo-0-3").joined("A1");
    cluster.reporting(MIGRATIONS, migrations);
    cluster.reporting("namespace/test/objects", records);
    cluster.reporting("namespace/test/master_objects", records).withHistoryUpdated();

    assertThat(cluster.safety().records().of("test").map(NamespaceRecords::holders))
        .isEqualTo(Optional.of(pods("0 1 2")).filter(_ -> hasHolders));
  }

  @Test
  void podThatServesAloneHasNotJoined() {
    TestCluster cluster = stable(3, 2).withSpec(spec(4, 2)).joined("A1").reporting(MIGRATIONS, "7");
    cluster.addPod("demo-0-3", 0, "B1").responses().set("statistics/cluster_size", "1");

    assertThat(holdersOf(cluster)).isEqualTo(pods("0 1 2"));
  }

  @ParameterizedTest
  @CsvSource({"ENDED,4,0 1 2 3", "ENDED,3,0 1 2", "ABSENT,4,0 1 2", "RUNNING,4,0 1 2"})
  void stoppedPodHasJoinedIfTheOthersStillCountIt(
      ServerContainerState server, String size, String expected) {
    TestCluster cluster = stable(3, 2).withSpec(spec(4, 2));
    cluster.addPod("demo-0-3", 0, "A1").server(server);
    cluster.joined("A1").reporting(MIGRATIONS, "7").reporting("statistics/cluster_size", size);

    assertThat(holdersOf(cluster)).isEqualTo(pods(expected));
  }

  @ParameterizedTest(name = "{0} replicas, emptied {1}: sources {2}")
  @CsvSource({"2,3,0 1 2", "3,3,''", "3,2 3,0 1"})
  void intactPodsBecomeSourcesIfTheRefilledRecordsHaveOneCopyLeft(
      int replicas, String emptied, String sources) {
    TestCluster cluster = stable(4, replicas);
    pods(emptied).forEach(pod -> replaceWithEmptyPod(cluster, pod));

    cluster.joined("A1").reporting(MIGRATIONS, "7").withHistoryUpdated();

    assertThat(withSingleCopies(records(cluster)))
        .isEqualTo(sources.isEmpty() ? List.of() : pods(sources));
  }

  @Test
  void firstMembersAfterTheLossOfEveryVolumeAreProtectedBeforeTheirMigrationsEnd() {
    TestCluster cluster = stable(3, 2);
    pods("0 1 2").forEach(pod -> replaceWithEmptyPod(cluster, pod));

    cluster.joined("A1").reporting(MIGRATIONS, "7").withHistoryUpdated();

    assertThat(withSingleCopies(records(cluster))).isEqualTo(pods("0 1 2"));
    assertThat(MinClusterSize.of(cluster.safety()).size()).isEqualTo(3);
    assertThat(cluster.operatorState().possibleDataLoss()).isPresent();
  }

  @Test
  void firstMembersAfterTheLossOfEveryVolumeAreRecordedOnlyIfAllHaveResponded() {
    TestCluster cluster = stable(3, 2);
    pods("0 1 2").forEach(pod -> replaceWithEmptyPod(cluster, pod));
    cluster.joined("A1").reporting(MIGRATIONS, "7").pod("demo-0-1").unreachable();

    assertThat(holdersOf(cluster)).isEqualTo(pods("0 1 2"));
  }

  @Test
  void emptiedPodThatIsStillAwayDoesNotMakeTheOthersSources() {
    TestCluster cluster = stable(3, 2).withSpec(spec(4, 2)).without("demo-0-2");
    loseVolume(cluster, "demo-0-2");
    cluster.addPod("demo-0-3", 0, "A1");

    assertThat(holdersOf(cluster.joined("A1").reporting(MIGRATIONS, "7")))
        .isEqualTo(pods("0 1 2 3"));
    assertThat(withSingleCopies(records(cluster))).isEmpty();
  }

  @Test
  void emptiedPodsStayHoldersWhileANewPodMayOnlyHaveJoined() {
    TestCluster cluster = stable(3, 2).withSpec(spec(4, 2));
    pods("1 2").forEach(pod -> loseVolume(cluster.without(pod), pod));
    cluster.addPod("demo-0-3", 0, "A1").server(ServerContainerState.UNKNOWN);

    assertThat(holdersOf(cluster.reporting(MIGRATIONS, "7"))).isEqualTo(pods("0 1 2 3"));
  }

  @ParameterizedTest(name = "on PVCs: {0}")
  @ValueSource(booleans = {true, false})
  void placementStaysWhileNoPodHasJoinedOrRecovered(boolean onPvcs) {
    TestCluster cluster = onPvcs ? stable(3, 2) : TestCluster.stable(3);

    cluster.without("demo-0-2").joined("A1").reporting(MIGRATIONS, "7").withHistoryUpdated();

    assertThat(records(cluster).history().placements()).isEqualTo(Placements.of(pods("0 1 2"), 2));
  }

  @ParameterizedTest
  @CsvSource({"READY,0 1 2 3", "ENDED,0 1 2"})
  void terminatingPodMayHaveJoinedIfAllHoldersAreGoneAndItsServerStillRuns(
      ServerContainerState server, String expected) {
    TestCluster cluster = stable(3, 2).withSpec(spec(4, 2));
    pods("0 1 2").forEach(cluster::without);
    cluster.addPod("demo-0-3", 0, "A1").server(server).terminating();

    assertThat(holdersOf(cluster)).isEqualTo(pods(expected));
  }

  @Test
  void startingPodExplainsTheAdditionalMember() {
    TestCluster cluster = stable(3, 2).withSpec(spec(5, 2));
    cluster.addPod("demo-0-3", 0, "A1").server(ServerContainerState.RUNNING);
    cluster.addPod("demo-0-4", 0, "A1").server(ServerContainerState.ENDED);
    cluster.joined("A1").reporting("statistics/cluster_size", "4");

    assertThat(holdersOf(cluster)).isEqualTo(pods("0 1 2"));
  }

  @ParameterizedTest(name = "{0} pods before")
  @CsvSource({"1,0 1,0", "3,0 1 2 3,''"})
  void podThatJoinsAClusterWithoutPvcsIsAHolderAndOnlyASingleNodeIsASource(
      int size, String expected, String sources) {
    TestCluster cluster = TestCluster.stable(size).withCopies(2).withSpec(Clusters.spec(size + 1));
    cluster.addPod("demo-0-" + size, 0, "A1");

    assertThat(holdersOf(cluster.joined("A1").reporting(MIGRATIONS, "7")))
        .isEqualTo(pods(expected));
    assertThat(withSingleCopies(records(cluster)))
        .isEqualTo(sources.isEmpty() ? List.of() : pods(sources));
  }

  @Test
  void recordsThatASingleNodeHasPassedToAStoppedPodHaveTwoReplicas() {
    TestCluster cluster =
        TestCluster.stable(spec(1, 2), 1).withPvcs().withHistoryUpdated().withSpec(spec(2, 2));
    cluster.addPod("demo-0-1", 0, "A1").server(ServerContainerState.ENDED);
    cluster.joined("A1").reporting(MIGRATIONS, "7").reporting("statistics/cluster_size", "2");
    cluster.reporting("namespace/test/replication-factor", "2");

    assertThat(holdersOf(cluster)).isEqualTo(pods("0 1"));
    assertThat(withSingleCopies(records(cluster))).isEqualTo(pods("0"));
  }

  @Test
  void formerMemberOnALostNodeDoesNotCountAgainAfterTheRecoveryWhateverTheClocksSay() {
    TestCluster cluster = stable(4, 2);
    cluster.pod("demo-0-3").server(ServerContainerState.UNKNOWN);
    cluster.pod("demo-0-3").createdAt(cluster.now().plus(Duration.ofHours(1)));
    recovered(cluster, "A1");

    assertThat(holdersOf(cluster)).isEqualTo(pods("0 1 2"));
  }

  @ParameterizedTest(name = "a recovery: {0}, created {1} minutes from now")
  @CsvSource({"false,-1,0 1 2 3 4", "true,-1,0 1 2", "true,1,0 1 2 4"})
  void newPodOnALostNodeMayHaveJoinedUnlessTheClusterHasRecoveredSinceItsCreation(
      boolean hasRecovered, int minutes, String expected) {
    TestCluster cluster = stable(4, 2).withSpec(spec(5, 2));
    if (hasRecovered) {
      recovered(cluster.without("demo-0-3"), "A1");
    }
    cluster
        .addPod("demo-0-4", 0, "A1")
        .server(ServerContainerState.UNKNOWN)
        .createdAt(cluster.now().plus(Duration.ofMinutes(minutes)));

    assertThat(holdersOf(cluster.reporting(MIGRATIONS, "7"))).isEqualTo(pods(expected));
  }

  @ParameterizedTest
  @CsvSource({"false, 1", "true, ''"})
  void ignoredPodKeepsItsOlderCopiesUnlessItsVolumeIsLost(boolean isLost, String needed) {
    TestCluster cluster = stable(3, 2);
    cluster.withSpec(
        PersistentClusters.edited(cluster.spec(), "{rackConfig: {maxIgnorablePods: 1}}"));
    cluster.addPod("demo-0-1", 0, "A1").server(ServerContainerState.ABSENT);
    if (isLost) {
      loseVolume(cluster, "demo-0-1");
    }
    recovered(cluster, "A1");
    recovered(cluster, "A2");
    assertThat(cluster.safety().lastStable().orElseThrow().pods()).doesNotContainKey("demo-0-1");
    assertThat(records(cluster).wasLeftBehind("demo-0-1")).isEqualTo(!isLost);

    for (String pod : pods("0 2")) {
      loseVolume(cluster.without(pod), pod);
    }

    assertThat(records(cluster).needed().stores()).isEqualTo(isLost ? List.of() : pods(needed));
  }

  @Test
  void factorThatIsLoweredToTheNumberOfRemainingPodsCountsForThem() {
    TestCluster cluster = stable(3, 3).without("demo-0-2").withHistoryUpdated();
    assertThat(records(cluster).couldHoldAllCopies(pods("0 1"))).isFalse();

    cluster.reporting("namespace/test/replication-factor", "2").withHistoryUpdated();

    assertThat(records(cluster).couldHoldAllCopies(pods("0 1"))).isTrue();
    assertThat(records(cluster).couldHoldAllCopies(pods("0 2"))).isFalse();
  }

  @Test
  void serverThatStillRespondsWhileItStopsHasNotReturnedEmpty() {
    TestCluster cluster = TestCluster.stable(3);
    cluster.pod("demo-0-2").waitingForOtherServers().terminating();

    cluster.reporting(MIGRATIONS, "7").withHistoryUpdated();

    assertThat(records(cluster).history().placements()).isEqualTo(Placements.of(pods("0 1 2"), 2));
  }

  @Test
  void namespaceThatTheSpecDropsKeepsItsHoldersWhileAllServersHaveIt() {
    TestCluster cluster = stable(3, 2);
    String other =
        "{aerospikeConfig: {namespaces: [{name: other, storage-engine: {type: memory, data-size: 1G}}]}}";

    cluster.withUnappliedSpec(PersistentClusters.edited(cluster.spec(), other));

    assertThat(holdersOf(cluster)).isEqualTo(pods("0 1 2"));
  }

  @Test
  void newPodsThatCrashTogetherInTheirFillCannotStandInForEachOther() {
    TestCluster cluster = stable(2, 2).withSpec(spec(4, 2));
    pods("2 3").forEach(pod -> cluster.addPod(pod, 0, "A1"));
    cluster.joined("A1").reporting(MIGRATIONS, "7").withHistoryUpdated();

    pods("2 3").forEach(pod -> crash(cluster.pod(pod)));

    Placements placements = records(cluster.withHistoryUpdated()).history().placements();
    assertThat(placements.isComplete(pods("0 1 2"))).isFalse();
    assertThat(placements.isComplete(pods("0 1 3"))).isFalse();
  }

  @ParameterizedTest(name = "it crashes: {0}")
  @ValueSource(booleans = {false, true})
  void podThatHasReturnedOnItsFilesCountsAsACopyUnlessItCrashesInItsFill(boolean crashes) {
    TestCluster cluster = stable(3, 2);
    cluster.pod("demo-0-2").restartContainer();
    cluster.joined("A1").reporting(MIGRATIONS, "7").withHistoryUpdated();

    if (crashes) {
      crash(cluster.pod("demo-0-2"));
    }

    Placements placements = records(cluster.withHistoryUpdated()).history().placements();
    assertThat(placements.isComplete(pods("0 2"))).isEqualTo(!crashes);
    assertThat(placements.isComplete(pods("0 1"))).isTrue();
  }

  @Test
  void podThatCrashesInItsFillCountsAsACopyIfEveryMemberKeepsEveryRecord() {
    TestCluster cluster = stable(3, 2).without("demo-0-1");
    cluster.pod("demo-0-2").restartContainer();
    cluster.joined("A1").reporting(MIGRATIONS, "7").withHistoryUpdated();

    crash(cluster.pod("demo-0-2"));

    Placements placements = records(cluster.withHistoryUpdated()).history().placements();
    assertThat(placements.isComplete(pods("0 2"))).isTrue();
  }

  private static void crash(TestCluster.Pod pod) {
    pod.restartContainer()
        .failing(PodProblem.terminated(ObjectNames.SERVER_CONTAINER, "Error", 137, ""))
        .server(ServerContainerState.ENDED);
  }

  private static List<String> holdersOf(TestCluster cluster) {
    return records(cluster.withHistoryUpdated()).holders();
  }
}
