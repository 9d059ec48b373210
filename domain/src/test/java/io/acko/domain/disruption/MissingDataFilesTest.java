package io.acko.domain.disruption;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.FullText;
import io.acko.domain.TestCluster;
import io.acko.domain.disruption.facts.MinClusterSize;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.state.storage.ReplicatedStorage;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Condition;
import io.acko.domain.status.ConditionType;
import io.acko.domain.status.Headline;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MissingDataFilesTest {
  private static final String MIGRATIONS = "statistics/migrate_partitions_remaining";
  private static final String DATA = "/opt/aerospike/data/";

  private final TestCluster cluster = TestCluster.stable(Clusters.persistent(3)).withPvcs();

  @Test
  void podsThatWaitAreNamedAndTheirRecordsAreNotGivenUp() {
    assertThat(minimum()).isEqualTo(2);
    cluster.podNames().forEach(this::waitWithoutData);

    assertThat(minimum()).isEqualTo(2);
    assertThat(outage().message()).contains("data file", "demo-0-0, demo-0-1, demo-0-2");
    assertThat(FullText.of(outage().advice())).contains("delete the PVCs", "give up every record");
    assertThat(cluster.status().problem(Reason.RECORDS_MAY_BE_LOST)).isPresent();
  }

  @Test
  void outageAndItsWayOutComeBeforeTheLoss() {
    cluster.reconcile();
    cluster.pod("demo-0-1").server(ServerContainerState.ABSENT).unreachable();
    cluster.reconcile();
    waitWithoutData("demo-0-1");
    waitWithoutData("demo-0-2");
    cluster.pod("demo-0-0").responses().set("statistics/cluster_is_member", "false");
    cluster.reconcile();

    ClusterStatus status = cluster.status();
    String wayOut = outage().advice().text();
    assertThat(status.problems())
        .extracting(Problem::reason)
        .startsWith(Reason.CLUSTER_INCOMPLETE, Reason.RECORDS_MAY_BE_LOST)
        .contains(Reason.MEMBER_LEFT, Reason.MEMBER_UNREACHABLE);
    assertThat(status.problems())
        .filteredOn(Problem::needsPerson)
        .extracting(problem -> problem.advice().text())
        .containsOnly(wayOut);
    assertThat(status.problem(Reason.MEMBER_LEFT).orElseThrow().advice().lastResorts()).isEmpty();
    assertThat(Headline.of(status).text()).startsWith(outage().message()).endsWith(wayOut);
    assertThat(Headline.of(status).data()).contains("RECORDS MAY BE LOST");
    Condition atRisk = status.trueCondition(ConditionType.DATA_AT_RISK).orElseThrow();
    assertThat(atRisk.reason()).isEqualTo("RecordsMayBeLost");
    assertThat(atRisk.message()).startsWith(outage().message()).contains(wayOut, "may be lost");
  }

  @Test
  void noPvcIsGivenUpIfAStoppedPodEndsTheOutage() {
    cluster.reconcile();
    cluster.without("demo-0-1").reporting("statistics/cluster_is_member", "false");
    waitWithoutData("demo-0-2");
    cluster.reconcile();

    assertThat(outage().message()).contains("data file");
    assertThat(FullText.of(outage().advice()))
        .startsWith("bring back demo-0-1")
        .doesNotContainPattern("delete\\b");
    assertThat(cluster.status().problem(Reason.RECORDS_MAY_BE_LOST)).isEmpty();
  }

  @Test
  void podThatStartedWithoutDataRaisesTheMinimumUntilItIsFilled() {
    cluster.reconcile();
    cluster.pod("demo-0-2").reportMissingData();
    cluster.joined("A1").reporting(MIGRATIONS, "7");
    assertThat(minimum()).isEqualTo(3);

    cluster.pod("demo-0-2").restartContainer();
    assertThat(minimum()).as("the next run finds incomplete files").isEqualTo(3);

    cluster.reporting(MIGRATIONS, "0");
    assertThat(minimum()).isEqualTo(2);
    assertThat(cluster.operatorState().possibleDataLoss()).isEmpty();
  }

  @Test
  void reportEndsWhenThePodIsFilled() {
    cluster.reconcile();
    cluster.pod("demo-0-2").reportMissingData();
    cluster.joined("A1").reconcile();

    cluster.joined("A2").reporting(MIGRATIONS, "7");

    assertThat(minimum()).isEqualTo(2);
  }

  @Test
  void podThatServedAloneWaitsBecauseTheOtherPodHasOlderCopies() {
    ObservedCluster observed = servedAlone().observed();

    assertThat(observed.configMapEntry(0, StartupFiles.MEMBERS).orElseThrow().lines()).hasSize(1);
    assertThat(observed.configMapEntry(0, StartupFiles.REQUIRED_MEMBERS)).contains("1");
  }

  @Test
  void onlyPodOfAClusterReportsAnEmptiedDiskButDoesNotWait() {
    TestCluster single = TestCluster.stable(Clusters.persistent(1), 1).withPvcs();
    String withDefaultFactor =
        "{aerospikeConfig: {namespaces: [{name: test, storage-engine: {type: device, filesize: 4294967296, file: %stest.dat}}]}}";
    single
        .withSpec(PersistentClusters.edited(single.spec(), withDefaultFactor.formatted(DATA)))
        .reconcile();

    assertThat(MinClusterSize.of(single.safety()).required()).isPresent();
    assertThat(single.observed().configMapEntry(0, StartupFiles.MEMBERS_HAVE_DATA)).isPresent();
    assertThat(single.observed().configMapEntry(0, StartupFiles.REQUIRED_MEMBERS)).isEmpty();
  }

  @Test
  void podWithTheOlderCopiesIsNamedIfItsDiskIsEmptyToo() {
    TestCluster pair = servedAlone();

    PersistentClusters.loseVolume(pair.without("demo-0-0"), "demo-0-0");
    pair.pod("demo-0-1").reportMissingData().server(ServerContainerState.RUNNING).unreachable();
    pair.reconcile();

    assertThat(pair.status().problem(Reason.CLUSTER_INCOMPLETE).orElseThrow().message())
        .contains("data file", "demo-0-1");
  }

  @Test
  void configMapListsThePaths() {
    cluster.reconcile();

    assertThat(cluster.observed().configMapEntry(0, StartupFiles.MEMBERS_HAVE_DATA))
        .contains(DATA + "test.dat\n");
  }

  @ParameterizedTest
  @CsvSource({"1", "3"})
  void podsWithOneReplicaReportAnEmptiedDiskButDoNotWait(int size) {
    TestCluster single = TestCluster.stable(Clusters.persistent(size), 1).withPvcs();
    single.reconcile();
    assertThat(single.observed().configMapEntry(0, StartupFiles.MEMBERS_HAVE_DATA))
        .contains(DATA + "test.dat\n");
    assertThat(single.observed().configMapEntry(0, StartupFiles.REQUIRED_MEMBERS)).isEmpty();

    single.pod("demo-0-0").reportMissingData();
    single.joined("A1").reconcile();

    assertThat(single.status().problem(Reason.RECORDS_MAY_BE_LOST).orElseThrow().advice().command())
        .as("a restore needs a schedule")
        .isEmpty();
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          an added file is not required yet  | test | [DATA/test.dat, DATA/b.dat] | test.dat
          a renamed file is required         | test | [DATA/b.dat]                | b.dat test.dat
          a new namespace is not required    | new  | [DATA/b.dat]                |
          a namespace that leaves its PVC    | test | [/tmp/test.dat]             |
          """)
  void pathsDuringAChange(String change, String namespace, String files, String expected) {
    String patch =
        "{aerospikeConfig: {namespaces: [{name: %s, replication-factor: 2, storage-engine: {type: device, filesize: 4294967296, file: %s}}]}}"
            .formatted(namespace, files.replace("DATA/", DATA));
    ClusterSpec desired = ClusterSpec.read(cluster.spec().document().overlaidBy(Doc.of(patch)));

    assertThat(
            ReplicatedStorage.requiredPaths(
                cluster.spec(),
                desired,
                0,
                cluster.observed().names(),
                ReplicatedStorage.factors(desired, cluster.observed().names()).keySet()))
        .as(change)
        .map(path -> path.replace(DATA, ""))
        .isEqualTo(expected == null ? List.of() : List.of(expected.split(" ", -1)));
  }

  /** Returns a cluster of two pods that has recovered without the second one. */
  private static TestCluster servedAlone() {
    TestCluster pair = PersistentClusters.stable(2, 2);
    pair.pod("demo-0-1").server(ServerContainerState.ABSENT).unreachable();
    pair.reporting("statistics/cluster_key", "A1").reporting("statistics/cluster_size", "1");
    pair.reporting("namespace/test/effective_replication_factor", "1").reconcile();
    return pair;
  }

  private void waitWithoutData(String pod) {
    cluster.pod(pod).reportMissingData().server(ServerContainerState.RUNNING).unreachable();
  }

  private Problem outage() {
    return cluster.status().problem(Reason.CLUSTER_INCOMPLETE).orElseThrow();
  }

  private int minimum() {
    cluster.reconcile();
    return MinClusterSize.of(cluster.safety()).size();
  }
}
