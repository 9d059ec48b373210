package io.acko.domain.disruption;

import static io.acko.domain.disruption.PersistentClusters.MIGRATIONS;
import static io.acko.domain.disruption.PersistentClusters.edited;
import static io.acko.domain.disruption.PersistentClusters.pods;
import static io.acko.domain.disruption.PersistentClusters.records;
import static io.acko.domain.disruption.PersistentClusters.spec;
import static io.acko.domain.disruption.PersistentClusters.withSingleCopies;
import static io.acko.domain.disruption.PersistentClusters.withoutCluster;
import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Statuses;
import io.acko.domain.TestCluster;
import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.disruption.facts.DepartingPods;
import io.acko.domain.disruption.facts.MinClusterSize;
import io.acko.domain.disruption.facts.RequiredMembers;
import io.acko.domain.disruption.records.PodStorage;
import io.acko.domain.disruption.records.RecordLocations;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.PossibleDataLoss;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests which pods the cluster needs while a rolling restart gives the namespace {@code other} new
 * storage on PVCs. The restart begins with the highest ordinal.
 */
class NewStorageTest {
  private static final String STORED = onPvc("test", "test.dat");
  private static final String CACHE = inMemory("test");
  private static final String ON_PVC = onPvc("other", "other.dat");
  private static final String RENAMED = onPvc("other", "renamed.dat");
  private static final String IN_MEMORY = inMemory("other");

  private TestCluster cluster = TestCluster.stable(3);

  /** The pods whose server has the namespace {@code other}. */
  private List<String> withOther = List.of();

  private int clusterChanges;

  @Test
  void firstPodWithANewNamespaceHasItsOnlyCopy() {
    edit(with(3, STORED), with(3, STORED, ON_PVC));

    restart("2");

    assertThat(records(cluster, "other").couldHoldAllCopies(pods("2"))).isTrue();
    assertThat(records(cluster, "test").couldHoldAllCopies(pods("2"))).isFalse();
    assertThat(cluster.operatorState().possibleDataLoss()).isEmpty();
  }

  @Test
  void onlyThePodsThatWereNotRestartedLackANewNamespace() {
    edit(with(3, STORED), with(3, STORED, ON_PVC));

    restart("2");

    assertThat(new PodStorage(cluster.observed(), "demo-0-1").lacks("other")).isTrue();
    assertThat(new PodStorage(cluster.observed(), "demo-0-2").lacks("other")).isFalse();
  }

  @Test
  void podStartsEmptyAndHasNoCurrentRecordsOnlyOnceItsPvcIsReplaced() {
    cluster = PersistentClusters.stable(3, 2);
    PersistentClusters.replaceWithEmptyPod(cluster, "demo-0-2");
    RecordLocations records = cluster.safety().records();

    assertThat(cluster.podNames()).filteredOn(records::startsEmpty).isEqualTo(pods("2"));
    assertThat(cluster.podNames())
        .filteredOn(records::mayHaveCurrentRecords)
        .isEqualTo(pods("0 1"));
  }

  @Test
  void clusterServesWithoutThatPodWhileNoOtherPodHasTheNamespace() {
    edit(with(3, STORED), with(3, STORED, ON_PVC));
    restart("2");
    settle();
    assertThat(required()).isEqualTo(new RequiredMembers(pods("0 1 2"), 2));

    cluster.without("demo-0-2");
    settle();
    assertThat(required()).isEqualTo(new RequiredMembers(pods("0 1"), 1));
    assertThat(cluster.operatorState().possibleDataLoss()).isEmpty();
  }

  @Test
  void secondPodWaitsForTheFirstUntilItHasTheNewNamespaceToo() {
    edit(with(3, STORED), with(3, STORED, ON_PVC));
    restart("2");
    settle();
    assertThat(new DepartingPods(cluster.safety().evicting(pods("1")), "other").names()).isEmpty();

    cluster.without("demo-0-1");
    migrate();
    assertThat(required()).isEqualTo(new RequiredMembers(pods("0 2"), 2));

    restart("1");
    assertThat(required()).isEqualTo(new RequiredMembers(pods("0 1 2"), 3));

    settle();
    assertThat(required()).isEqualTo(new RequiredMembers(pods("0 1 2"), 2));
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void firstPodWithANewNamespaceIsNeededEvenIfItsRestartHasEmptiedIt(int replicas) {
    String stored = withFactor(replicas, STORED);
    edit(with(5, stored), with(5, stored, ON_PVC), replicas);
    PersistentClusters.replaceWithEmptyPod(cluster, "demo-0-4");
    restart("4");
    migrate();

    cluster.without("demo-0-4");
    restart("3");

    assertThat(required().areAmong(pods("0 1 2 3"))).isFalse();
  }

  @Test
  void firstOfTwoPodsServesAloneWhileTheSecondRestarts() {
    edit(with(2, STORED), with(2, STORED, ON_PVC));
    restart("1");
    settle();

    cluster.without("demo-0-0").reporting("statistics/heartbeat_connections", "0");

    assertThat(required()).isEqualTo(new RequiredMembers(pods("1"), 1));
  }

  @Test
  void secondOfTwoPodsIsNeededOnceItHasServedWithoutTheFirst() {
    edit(with(2, STORED), with(2, STORED, ON_PVC));
    restart("1");
    settle();

    cluster.without("demo-0-1");
    settle();
    assertThat(required()).isEqualTo(new RequiredMembers(pods("0"), 1));

    withoutCluster(cluster.without("demo-0-0")).withHistoryUpdated();
    assertThat(required()).isEqualTo(new RequiredMembers(pods("0 1"), 2));

    restart("1");
    assertThat(required()).isEqualTo(new RequiredMembers(pods("0 1"), 2));
  }

  @Test
  void twoOfThreePodsThatServeWithoutTheFirstDoNotBecomeSources() {
    edit(with(3, STORED), with(3, STORED, ON_PVC));
    restart("2");
    settle();

    cluster.without("demo-0-2");
    settle();

    assertThat(records(cluster, "test").couldHoldAllCopies(pods("0"))).isFalse();
  }

  @Test
  void clusterNeedsAllPodsIfTheLastRestartsBeforeTheSecondIsFilled() {
    edit(with(3, STORED, ON_PVC), with(3, STORED, RENAMED));
    restart("2");
    settle();
    restart("1");

    restart("0");

    assertThat(required()).isEqualTo(new RequiredMembers(pods("1 2"), 2));
    assertThat(MinClusterSize.of(cluster.safety()).size()).isEqualTo(3);
  }

  @Test
  void lostNodeKeepsTheLastCopiesInMemoryAlthoughTheStoredNamespaceHasRecovered() {
    edit(with(4, STORED, IN_MEMORY), with(4, STORED, IN_MEMORY));
    cluster.pod("demo-0-3").server(ServerContainerState.UNKNOWN);
    restart("2");
    settle();
    assertThat(records(cluster).holders()).isEqualTo(pods("0 1 2"));
    assertThat(records(cluster, "other").couldHoldAllCopies(pods("3"))).isTrue();
    assertThat(cluster.operatorState().possibleDataLoss().map(PossibleDataLoss::namespaces))
        .isNotEqualTo(Optional.of(List.of("other")));

    cluster.without("demo-0-3").withHistoryUpdated();

    PossibleDataLoss loss = cluster.operatorState().possibleDataLoss().orElseThrow();
    assertThat(loss.kind()).isEqualTo(PossibleDataLoss.Kind.STORAGE_LOST);
    assertThat(loss.namespaces()).containsExactly("other");
    assertThat(loss.pods()).isEqualTo(pods("2 3"));
  }

  @Test
  void lostNodeAloneIsNoLossInMemory() {
    edit(with(4, STORED, IN_MEMORY), with(4, STORED, IN_MEMORY));
    cluster.pod("demo-0-3").server(ServerContainerState.UNKNOWN);

    settle();

    assertThat(records(cluster).holders()).isEqualTo(pods("0 1 2"));
    assertThat(cluster.operatorState().possibleDataLoss()).isEmpty();
  }

  @Test
  void clusterRecoversWithoutThePodOfANamespaceThatWasRemovedAgain() {
    edit(with(5, STORED), with(5, STORED, ON_PVC));
    restart("4");
    cluster.without("demo-0-4");
    settle();
    assertThat(records(cluster, "other").holders()).contains("demo-0-4");

    cluster.withSpec(with(5, STORED));
    settle();

    assertThat(required()).isEqualTo(new RequiredMembers(pods("0 1 2 3"), 3));
  }

  @Test
  void minimumBeginsWhenTheFirstPodHasMovedFromMemory() {
    edit(with(3, CACHE, IN_MEMORY), with(3, CACHE, ON_PVC));
    assertThat(MinClusterSize.of(cluster.safety())).isEqualTo(MinClusterSize.NONE);

    restart("2");
    assertThat(required()).isEqualTo(new RequiredMembers(pods("0 1"), 2));
    assertThat(MinClusterSize.of(cluster.safety()).size()).isEqualTo(3);

    settle();
    assertThat(required().count()).isEqualTo(2);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void podWhoseContainerHasRestartedLacksTheRecordsThatItHadInMemory(boolean besideStored) {
    String test = besideStored ? STORED : CACHE;
    edit(with(3, test, IN_MEMORY), with(3, test, ON_PVC));
    restart("2");
    settle();
    cluster.pod("demo-0-0").restartContainer();
    migrate();

    cluster.without("demo-0-2");
    settle();

    assertThat(required().areAmong(pods("0 1"))).isFalse();
  }

  @Test
  void absentPodThatHasMovedIsNeededOnceTheOtherPodHasLostItsMemory() {
    edit(with(2, CACHE, IN_MEMORY), with(2, CACHE, ON_PVC));
    restart("1");
    settle();
    cluster.without("demo-0-1");
    settle();
    assertThat(records(cluster).holders()).isEqualTo(pods("0"));

    cluster.pod("demo-0-0").restartContainer();
    withoutCluster(cluster).withHistoryUpdated();

    assertThat(required()).isEqualTo(new RequiredMembers(pods("1"), 1));
  }

  @Test
  void newNamespaceStaysProtectedAfterALossOfTheStatus() {
    edit(with(3, STORED), with(3, STORED, ON_PVC));
    restart("2");

    cluster.status(ClusterStatus.NONE);
    settle();
    assertThat(withSingleCopies(records(cluster, "other"))).isEqualTo(pods("2"));
    cluster.without("demo-0-1");
    migrate();

    assertThat(required()).isEqualTo(new RequiredMembers(pods("0 2"), 2));
  }

  @Test
  void revertOfAMoveEndsTheMinimum() {
    edit(with(3, CACHE, IN_MEMORY), with(3, CACHE, ON_PVC));
    restart("2");

    cluster.withSpec(with(3, CACHE, IN_MEMORY));

    assertThat(MinClusterSize.of(cluster.safety())).isEqualTo(MinClusterSize.NONE);
  }

  @Test
  void minimumBeginsWithTheEditThatRemovesColdStartEmpty() {
    String ignoring = ON_PVC.replace("filesize", "cold-start-empty: true, filesize");

    edit(with(3, CACHE, ignoring), with(3, CACHE, ON_PVC));

    assertThat(required().count()).isEqualTo(2);
  }

  @Test
  void podThatHasLostItsMemoryStillCountsForTheStoredNamespace() {
    edit(with(3, STORED, IN_MEMORY), with(3, STORED, ON_PVC));
    restart("2");
    settle();

    cluster.without("demo-0-1");
    migrate();
    assertThat(required()).isEqualTo(new RequiredMembers(pods("0 2"), 2));

    withoutCluster(cluster.without("demo-0-0")).withHistoryUpdated();
    assertThat(records(cluster, "other").intact()).isEqualTo(pods("2"));
    assertThat(records(cluster, "test").intact()).isEqualTo(pods("0 1 2"));
    assertThat(required()).isEqualTo(new RequiredMembers(pods("0 1 2"), 3));

    restart("1");
    assertThat(required()).isEqualTo(new RequiredMembers(pods("1 2"), 2));
  }

  @Test
  void podsThatAreRequiredForOneNamespaceDoNotWaitForTheFilesOfTheOther() {
    edit(with(3, STORED, ON_PVC), with(3, STORED, RENAMED));

    for (String pod : pods("1 2")) {
      cluster.addPod(pod, 0, "A1").down("CrashLoopBackOff");
    }
    withoutCluster(cluster).reconcile();

    assertThat(required()).isEqualTo(new RequiredMembers(pods("0 1 2"), 3));
    assertThat(cluster.observed().configMapEntry(0, StartupFiles.MEMBERS_HAVE_DATA))
        .isEqualTo(Optional.of("/opt/aerospike/data/test.dat\n"));
  }

  @Test
  void factorThreeKeepsItsSpareFailureWhileOnePodIsFilled() {
    String stored = withFactor(3, STORED);
    edit(with(5, stored, withFactor(3, ON_PVC)), with(5, stored, withFactor(3, RENAMED)), 3);

    restart("4");

    assertThat(required()).isEqualTo(new RequiredMembers(pods("0 1 2 3"), 3));
  }

  private void edit(ClusterSpec applied, ClusterSpec desired) {
    edit(applied, desired, 2);
  }

  private void edit(ClusterSpec applied, ClusterSpec desired, int replicas) {
    cluster = TestCluster.stable(applied).withCopies(replicas).withPvcs();
    cluster.status(Statuses.applied(cluster.status(), applied.document()));
    if (ServerConfig.namespaceNames(applied).contains("other")) {
      withOther = cluster.podNames();
    }
    settle();
    cluster.withSpec(desired);
  }

  /** Replaces a pod with one of the desired spec, which the others then fill. */
  private void restart(String ordinal) {
    String pod = pods(ordinal).getFirst();
    cluster.addPod(pod, 0, "A1");
    withOther = Stream.concat(withOther.stream(), Stream.of(pod)).distinct().toList();
    migrate();
  }

  private void migrate() {
    formCluster();
    cluster.reporting(MIGRATIONS, "7").withHistoryUpdated();
  }

  private void settle() {
    formCluster();
    cluster.withHistoryUpdated();
  }

  private void formCluster() {
    cluster.later(Duration.ofSeconds(5)).joined("A" + ++clusterChanges);
    List<String> running = withOther.stream().filter(cluster.podNames()::contains).toList();
    for (String pod : running) {
      cluster
          .pod(pod)
          .responses()
          .namespace("other", running.size())
          .set("namespaces", "test;other");
    }
  }

  private RequiredMembers required() {
    return RequiredMembers.of(cluster.safety()).orElseThrow();
  }

  private static ClusterSpec with(int size, String... namespaces) {
    return edited(
        spec(size, 2),
        "{aerospikeConfig: {namespaces: [%s]}}".formatted(String.join(",", namespaces)));
  }

  private static String withFactor(int factor, String namespace) {
    return namespace.replace(
        "storage-engine", "replication-factor: " + factor + ", storage-engine");
  }

  private static String inMemory(String name) {
    return "{name: %s, storage-engine: {type: memory, data-size: 1G}}".formatted(name);
  }

  private static String onPvc(String name, String file) {
    return "{name: %s, storage-engine: {type: device, file: /opt/aerospike/data/%s, filesize: 1G}}"
        .formatted(name, file);
  }
}
