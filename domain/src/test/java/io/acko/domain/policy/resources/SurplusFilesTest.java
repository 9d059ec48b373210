package io.acko.domain.policy.resources;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.TestCluster;
import io.acko.domain.disruption.facts.DisruptionRequest;
import io.acko.domain.disruption.facts.RestartWitnesses;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.RestartWitness;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.state.topology.SurplusRecords;
import io.acko.domain.status.Disruption;
import io.acko.domain.status.DisruptionType;
import io.acko.domain.status.Journal;
import io.acko.domain.status.RestartReason;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests in which Aerospike namespaces the operator lets a pod prove that its records are surplus.
 */
class SurplusFilesTest {
  private static final String USED = "namespace/test/data_used_pct";
  private static final String COMMIT_LEVEL = "config/test/write-commit-level-override";
  private static final String MINIMUM = "service/min-cluster-size";

  private final TestCluster cluster = stable(Clusters.persistent(3));

  @Test
  void allowsAReplicatedNamespaceInFiles() {
    assertThat(allowed(cluster)).containsExactly("test");
  }

  @Test
  void needsFilesAndMorePodsThanReplicas() {
    assertThat(allowed(stable(Clusters.persistent(2)))).isEmpty();
    assertThat(allowed(stable(TestCluster.spec(3)))).isEmpty();
    assertThat(allowed(stable(TestCluster.withReplicationFactor(Clusters.persistent(3), 1))))
        .isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{lifecycle: {onPlannedRestart: Keep}}",
        "{lifecycle: {onPlannedRestart: Keep}, paused: true}",
        "{lifecycle: {cacheNamespaces: [test]}}"
      })
  void userCanWithdrawThePermission(String edit) {
    assertThat(allowed(cluster)).isNotEmpty();

    cluster.withUnappliedSpec(ClusterSpec.read(cluster.spec().document().overlaidBy(Doc.of(edit))));

    assertThat(allowed(cluster)).isEmpty();
  }

  @Test
  void scaleDownWithdrawsThePermissionOnceItHasRemovedAPod() {
    TestCluster larger = stable(Clusters.persistent(4));
    assertThat(allowed(larger)).isNotEmpty();
    assertThat(allowed(larger.withUnappliedSpec(Clusters.persistent(3)))).isNotEmpty();

    DisruptionType type = DisruptionRequest.scaleDown("demo-0", 4, "demo-0-3").type();
    Disruption removal =
        new Disruption(
            type,
            larger.safety().uids(List.of("demo-0-3")),
            /* wasReady= */ true,
            TestCluster.KEY,
            larger.now(),
            Disruption.Stage.STARTED);
    larger.operatorState(larger.operatorState().withJournal(_ -> new Journal(List.of(removal))));

    assertThat(allowed(larger.replicas("demo-0", 3).without("demo-0-3").joined("A1"))).isEmpty();
  }

  @Test
  void isNotAllowedIfOnlyTheMasterCommitsAWrite() {
    assertThat(allowed(cluster.reporting(COMMIT_LEVEL, "master"))).isEmpty();
  }

  @Test
  void listsThePodsThatDoNotMarkMissedWrites() {
    assertThat(allowed(cluster)).isNotEmpty();
    assertThat(cluster.observed().configMapEntry(0, StartupFiles.UNWATCHED_PODS)).isEmpty();

    cluster.pod("demo-0-1").createdByAcko();

    assertThat(allowed(cluster)).isNotEmpty();
    assertThat(cluster.observed().configMapEntry(0, StartupFiles.UNWATCHED_PODS))
        .contains("demo-0-1\n");
  }

  @Test
  void needsRoomForTheCopies() {
    assertThat(allowed(cluster.reporting(USED, "40"))).isNotEmpty();
    assertThat(allowed(cluster.reporting(USED, "50"))).isEmpty();
    assertThat(allowed(cluster.reporting(USED, "40"))).isNotEmpty();
  }

  @Test
  void permissionStaysWhileAPodIsAway() {
    assertThat(allowed(cluster)).isNotEmpty();

    cluster
        .without("demo-0-1")
        .joined("A1")
        .reporting("statistics/migrate_partitions_remaining", "7");

    assertThat(allowed(cluster)).isNotEmpty();
  }

  @Test
  void missingReplicasWithdrawThePermission() {
    assertThat(allowed(cluster)).isNotEmpty();

    cluster.pod("demo-0-0").responses().set("namespace/test/objects", "100");

    assertThat(allowed(cluster)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"[], false", "[single], true"})
  void podDoesNotWaitWhileItsOnlyCopiesAreUnavailable(String caches, boolean isAllowed) {
    String edit =
        """
        {lifecycle: {cacheNamespaces: %s}, aerospikeConfig: {namespaces: [
          {name: test, replication-factor: 2, storage-engine: {type: device, file: /opt/aerospike/data/test.dat, filesize: 2G}},
          {name: single, replication-factor: 1, storage-engine: {type: device, file: /opt/aerospike/data/single.dat, filesize: 2G}}]}}
        """;
    ClusterSpec spec =
        ClusterSpec.read(cluster.spec().document().overlaidBy(Doc.of(edit.formatted(caches))));

    assertThat(allowed(stable(spec))).isEqualTo(isAllowed ? List.of("test") : List.of());
  }

  @ParameterizedTest
  @CsvSource({"'', true, true", "all, false, true", "off, false, false", "master, false, false"})
  void serverCommitsAllReplicasUnlessTheSpecDecides(
      String level, boolean isOverridden, boolean isAllowed) {
    String edit =
        """
        {aerospikeConfig: {namespaces: [
          {name: test, replication-factor: 2, %s storage-engine: {type: device, file: /opt/aerospike/data/test.dat, filesize: 2G}}]}}
        """
            .formatted(level.isEmpty() ? "" : "write-commit-level-override: " + level + ",");
    TestCluster edited =
        stable(ClusterSpec.read(cluster.spec().document().overlaidBy(Doc.of(edit))));

    JsonObject entries = new SurplusFiles(edited.safety()).of(0);

    assertThat(entries.has(StartupFiles.SURPLUS_NAMESPACES)).isEqualTo(isAllowed);
    assertThat(entries.text(StartupFiles.COMMIT_ALL_NAMESPACES))
        .isEqualTo(Optional.of("test\n").filter(_ -> isOverridden));
  }

  @Test
  void keepLeavesTheCommitLevelToTheClients() {
    String edit = "{lifecycle: {onPlannedRestart: Keep}}";
    TestCluster keeping =
        stable(ClusterSpec.read(cluster.spec().document().overlaidBy(Doc.of(edit))));

    assertThat(new SurplusFiles(keeping.safety()).of(0)).isEqualTo(JsonObject.EMPTY);
  }

  @Test
  void plannedRestartGetsAWitnessOfTheOtherServers() {
    assertThat(witness()).isEmpty();

    record(new DisruptionType.Restart(RestartReason.IMAGE_CHANGED), TestCluster.KEY);

    RestartWitness witness = witness().orElseThrow();
    assertThat(witness.text()).startsWith("demo-0-2 " + TestCluster.KEY + " 3 test=2\n");
    assertThat(witness.others())
        .extracting(one -> one.host().split("\\.", 2)[0])
        .containsExactly("demo-0-0", "demo-0-1");
    assertThat(witness.others()).allMatch(one -> one.generation() == 7);
  }

  @Test
  void witnessIsInTheConfigMapFromTheDeletionUntilTheNextServerResponds() {
    restartFirstPod();
    assertThat(storedWitness()).isPresent();

    cluster.addPod("demo-0-2", 0, "B0B").server(ServerContainerState.RUNNING);
    cluster.joined("B0B").pod("demo-0-2").unreachable();
    cluster.reconcile();
    assertThat(storedWitness()).isPresent();

    cluster.pod("demo-0-2").server(ServerContainerState.READY);
    cluster.joined("C0C").reporting("statistics/migrate_partitions_remaining", "7").reconcile();
    assertThat(storedWitness()).isEmpty();
  }

  private void restartFirstPod() {
    cluster.status(cluster.status().withAppliedSpec(cluster.spec().document()));
    cluster.withSpec(TestCluster.changed(cluster.spec()));
    for (int round = 0;
        cluster.reconcile().plan().steps().stream().noneMatch(WriteStep::removesPod);
        round++) {
      assertThat(round).isLessThan(20);
      assertThat(storedWitness()).isEmpty();
      cluster.later(Duration.ofSeconds(3));
    }
  }

  private Optional<String> storedWitness() {
    return cluster.observed().configMapEntry(0, StartupFiles.RESTART_WITNESS);
  }

  @Test
  void noWitnessForARepairOrAChangedCluster() {
    record(new DisruptionType.Repair(RestartReason.IMAGE_CHANGED), TestCluster.KEY);
    assertThat(witness()).isEmpty();

    record(new DisruptionType.Restart(RestartReason.IMAGE_CHANGED), "B0B");
    assertThat(witness()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "namespace/test/effective_replication_factor, 1",
    "statistics/migrate_partitions_remaining, 1",
    "statistics/cluster_generation, unknown"
  })
  void noWitnessInDoubt(String statistic, String value) {
    assertThat(allowed(cluster)).isNotEmpty();
    record(new DisruptionType.Restart(RestartReason.IMAGE_CHANGED), TestCluster.KEY);

    cluster.pod("demo-0-0").responses().set(statistic, value);

    assertThat(witness()).isEmpty();
  }

  @Test
  void noWitnessForAServerThatAcknowledgesWritesWithOneCopy() {
    assertThat(allowed(cluster)).isNotEmpty();
    record(new DisruptionType.Restart(RestartReason.IMAGE_CHANGED), TestCluster.KEY);

    cluster.pod("demo-0-2").responses().set(COMMIT_LEVEL, "off");

    assertThat(witness()).isEmpty();
  }

  private void record(DisruptionType type, String key) {
    Disruption entry =
        new Disruption(
            type,
            cluster.safety().uids(List.of("demo-0-2")),
            /* wasReady= */ true,
            key,
            cluster.now());
    cluster.operatorState(cluster.operatorState().withJournal(_ -> new Journal(List.of(entry))));
  }

  private Optional<RestartWitness> witness() {
    return RestartWitnesses.observe(cluster.safety(), 0);
  }

  private static TestCluster stable(ClusterSpec spec) {
    return TestCluster.stable(spec)
        .withPvcs()
        .reporting(MINIMUM, "2")
        .reporting(COMMIT_LEVEL, "all");
  }

  private static List<String> allowed(TestCluster cluster) {
    cluster.reconcile();
    return SurplusRecords.allowed(cluster.observed());
  }
}
