package io.acko.domain.disruption;

import static io.acko.domain.disruption.PersistentClusters.pods;
import static io.acko.domain.disruption.PersistentClusters.replaceWithEmptyPod;
import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.TestCluster;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.state.topology.SurplusRecords;
import io.acko.domain.status.DeleteHistory;
import io.acko.domain.status.DisruptionState;
import io.acko.domain.status.KnownDeletes;
import io.acko.domain.status.NamespaceHistory;
import io.acko.domain.status.Reason;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests when deleted records are reported. */
class DeleteTrackerTest {
  private static final String POD = "demo-0-1";
  private static final String FILE = "namespace/test/storage-engine.file[0]";
  private static final String DELETES = "namespace/test/client_delete_success";

  private final TestCluster cluster = PersistentClusters.stable(3, 2);
  private int clusters;

  @BeforeEach
  void storeInFiles() {
    join();
  }

  @Test
  void restartWithoutDeletesIsNotReported() {
    crash(POD);

    assertThat(history()).isEqualTo(DeleteHistory.NONE);
  }

  @Test
  void deleteOnOneServerMarksAllPodsAndFurtherDeletesChangeNothing() {
    delete("demo-0-0", 1);
    DeleteHistory first = history();

    delete("demo-0-2", 9);

    assertThat(marked()).isEqualTo(pods("0 1 2"));
    assertThat(history()).isEqualTo(first);
    assertThat(report()).isEmpty();
  }

  @Test
  void reportGrowsWithEachStartAndOnlyItsLatestIdAcknowledgesIt() {
    delete("demo-0-0", 1);
    crash("demo-0-0");
    String first = report().orElseThrow().id();
    crash(POD);

    acknowledge(first);
    assertThat(report().orElseThrow().pods()).isEqualTo(pods("0 1"));
    assertThat(cluster.status().problem(Reason.DELETED_RECORDS_MAY_HAVE_RETURNED)).isPresent();

    acknowledge(report().orElseThrow().id());
    assertThat(report()).isEmpty();
    assertThat(marked()).isEqualTo(pods("0 1 2"));
  }

  @Test
  void restartCountsIfItIsObservedTogetherWithTheDelete() {
    cluster.pod(POD).restartContainer();

    delete("demo-0-0", 1);

    assertThat(report().orElseThrow().pods()).containsExactly(POD);
  }

  @Test
  void restartThatWasObservedBeforeTheDeleteIsNotReported() {
    cluster.pod(POD).restartContainer();
    cluster
        .joined("B1")
        .reporting(FILE, "f")
        .reporting(PersistentClusters.MIGRATIONS, "7")
        .reconcile();

    delete("demo-0-0", 1);

    assertThat(report()).isEmpty();
  }

  @Test
  void podThatWasAwayDuringTheDeleteIsReportedAtItsReturn() {
    cluster.without(POD);
    join();
    delete("demo-0-0", 1);
    assertThat(report()).isEmpty();

    cluster.addPod(POD, 0, "A1");
    join();

    assertThat(report().orElseThrow().pods()).containsExactly(POD);
  }

  @Test
  void podWithANewVolumeIsMarkedAgainOnlyByAFurtherDelete() {
    delete("demo-0-0", 1);
    replaceWithEmptyPod(cluster, POD);
    cluster.joined("B1").reporting(FILE, "f").pod(POD).responses().set("statistics/uptime", "5");

    delete("demo-0-0", 1);
    delete("demo-0-0", 1);
    assertThat(marked()).isEqualTo(pods("0 2"));

    delete("demo-0-0", 2);
    assertThat(marked()).isEqualTo(pods("0 1 2"));
    assertThat(report()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void podsThatLostTheirVolumesUnobservedMayHaveStartedBefore(boolean isDepartureSeen) {
    delete("demo-0-0", 1);
    if (isDepartureSeen) {
      cluster.without(POD).without("demo-0-2").reconcile();
    }

    replaceWithEmptyPod(cluster, POD);
    replaceWithEmptyPod(cluster, "demo-0-2");
    join();

    assertThat(report().map(DeleteHistory.Report::pods))
        .isEqualTo(isDepartureSeen ? Optional.empty() : Optional.of(pods("1 2")));
  }

  @Test
  void eachRejoinOfARunningServerIsReported() {
    delete("demo-0-0", 1);
    cutOff();
    assertThat(report()).isEmpty();

    heal();
    assertThat(report().orElseThrow().pods()).containsExactly(POD);

    acknowledge(report().orElseThrow().id());
    assertThat(report()).isEmpty();
    cutOff();
    heal();
    assertThat(report()).isPresent();
  }

  @Test
  void serverThatReplacesACutOffOneOnNewStorageIsNotReported() {
    delete("demo-0-0", 1);
    cutOff();

    replaceWithEmptyPod(cluster, POD);
    cluster.joined("B1").reporting(FILE, "f");
    delete(POD, 1);

    assertThat(report()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void returnToAnAbandonedFileIsReportedUnlessThePodStartsEmpty(boolean startsEmpty) {
    ClusterSpec original = cluster.spec();
    String renamed =
        """
        {aerospikeConfig: {namespaces: [{name: test, replication-factor: 2, storage-engine:
          {type: device, file: /opt/aerospike/data/renamed.dat, filesize: 2G}}]}}
        """;
    delete("demo-0-0", 1);
    restartWith(PersistentClusters.edited(original, renamed), /* startsEmpty= */ true);
    assertThat(report()).isEmpty();

    restartWith(original, startsEmpty);

    assertThat(report().isEmpty()).isEqualTo(startsEmpty);
  }

  @ParameterizedTest
  @CsvSource({"true, false", "false, false", "false, true"})
  void returnOfARemovedNamespaceIsReportedUnlessThePodStartsEmpty(
      boolean isDeletedBefore, boolean startsEmpty) {
    ClusterSpec original = cluster.spec();
    String replaced =
        "{aerospikeConfig: {namespaces: [{name: more, storage-engine: {type: memory, data-size: 1G}}]}}";
    delete("demo-0-0", isDeletedBefore ? 1 : 0);
    cluster.withSpec(PersistentClusters.edited(original, replaced)).addPod(POD, 0, "A1");
    cluster.joined("B1").reporting(FILE, "f").reporting(PersistentClusters.MIGRATIONS, "7");
    cluster.pod(POD).responses().namespace("more", 1).set("namespaces", "more");
    cluster.withHistoryUpdated();
    cluster.pod("demo-0-0").responses().set(DELETES, isDeletedBefore ? "0" : "1");
    cluster.withHistoryUpdated();
    assertThat(report()).isEmpty();

    restartWith(original, startsEmpty);

    assertThat(report().map(DeleteHistory.Report::pods))
        .isEqualTo(startsEmpty ? Optional.empty() : Optional.of(List.of(POD)));
  }

  private void restartWith(ClusterSpec spec, boolean startsEmpty) {
    cluster.withSpec(spec).addPod(POD, 0, "A1");
    cluster.joined("C" + clusters++).reporting(FILE, "f");
    String marker = "config/test/storage-engine." + SurplusRecords.MARKER;
    cluster.pod(POD).responses().set(marker, startsEmpty ? "1" : "0");
    cluster.withHistoryUpdated();
  }

  private void cutOff() {
    cluster.pod(POD).server(ServerContainerState.RUNNING);
    cluster.joined("C" + clusters++).reporting(FILE, "f").pod(POD).unreachable();
    cluster.reconcile();
  }

  private void heal() {
    cluster.pod(POD).server(ServerContainerState.READY);
    join();
  }

  @Test
  void podThatHasFoundNoDataIsNotReported() {
    delete("demo-0-0", 1);

    cluster.pod(POD).restartContainer().reportMissingData();
    join();

    assertThat(report()).isEmpty();
    assertThat(marked()).isEqualTo(pods("0 2"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void refilledPodIsReportedOnlyIfItHasCrashedSince(boolean hasCrashed) {
    delete("demo-0-0", 1);
    DisruptionState state = cluster.operatorState().disruption();
    NamespaceHistory refilled =
        state
            .namespaces()
            .get("test")
            .withEachStore((pod, store) -> pod.equals(POD) ? store.asEmptied() : store);
    cluster.operatorState(
        cluster
            .operatorState()
            .withDisruption(_ -> state.withNamespaces(new TreeMap<>(Map.of("test", refilled)))));

    cluster.addPod(POD, 0, "A1");
    if (hasCrashed) {
      cluster.pod(POD).restartContainer();
    }
    join();

    assertThat(report().isPresent()).isEqualTo(hasCrashed);
  }

  @ParameterizedTest
  @ValueSource(strings = {"{onPlannedRestart: Keep}", "{cacheNamespaces: [test]}"})
  void userCanTurnTheReportOff(String lifecycle) {
    delete("demo-0-0", 1);
    crash(POD);

    cluster.withSpec(PersistentClusters.edited(cluster.spec(), "{lifecycle: " + lifecycle + "}"));
    delete("demo-0-0", 2);

    assertThat(history()).isEqualTo(DeleteHistory.NONE);
  }

  private void delete(String pod, int count) {
    cluster.pod(pod).responses().set(DELETES, String.valueOf(count));
    cluster.reconcile();
  }

  private void crash(String pod) {
    cluster.pod(pod).restartContainer();
    join();
  }

  private void join() {
    cluster.joined("C" + clusters++).reporting(FILE, "f").reconcile();
  }

  private void acknowledge(String id) {
    cluster.annotate("acko.io/acknowledge-deleted-records", id).reconcile();
  }

  private DeleteHistory history() {
    return cluster.operatorState().disruption().deletes();
  }

  private Optional<DeleteHistory.Report> report() {
    return history().report();
  }

  private List<String> marked() {
    return List.copyOf(
        history().namespaces().getOrDefault("test", KnownDeletes.NONE).stores().keySet());
  }
}
