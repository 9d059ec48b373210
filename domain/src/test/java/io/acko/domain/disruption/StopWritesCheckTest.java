package io.acko.domain.disruption;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Doc;
import io.acko.domain.PvcFixtures;
import io.acko.domain.TestCluster;
import io.acko.domain.disruption.checks.DisruptionGuard;
import io.acko.domain.disruption.checks.EvictionChecks;
import io.acko.domain.disruption.checks.FailedSafetyCheck;
import io.acko.domain.disruption.checks.PlannedRefills;
import io.acko.domain.disruption.checks.SafetyCheck;
import io.acko.domain.disruption.checks.SafetyResult;
import io.acko.domain.disruption.facts.DataLossOverride.Loss;
import io.acko.domain.disruption.facts.DisruptionRequest;
import io.acko.domain.disruption.facts.EffectClassifier;
import io.acko.domain.disruption.facts.MissingWrites;
import io.acko.domain.disruption.facts.SafetyContext;
import io.acko.domain.disruption.facts.StalledMigrations;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.policy.ScaleDowns;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.status.MigrationStatus;
import io.acko.domain.status.RestartReason;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StopWritesCheckTest {
  private static final String TARGET = "demo-0-2";
  private static final String OTHER = "demo-0-1";
  private static final DisruptionRequest RESTART =
      DisruptionRequest.restart(List.of(TARGET), RestartReason.MANUAL_RESTART);
  private static final String OUT_OF_BLOCKS =
      "storage-engine.file[0]=/opt/aerospike/data/test.dat storage-engine.file[0].free_wblocks=8 storage-engine.filesize=268435456";
  private static final String ON_PVC =
      """
      {storage: {volumes: [{name: data, source: {persistentVolume: {size: 4Gi}}, aerospike: {path: /opt/aerospike/data}}]},
       aerospikeConfig: {namespaces: [{name: test, replication-factor: 2,
         storage-engine: {type: device, file: /opt/aerospike/data/test.dat, filesize: 1073741824}}]}}
      """;
  private static final String MORE_ON_PVC =
      "{type: device, file: /opt/aerospike/data/more.dat, filesize: 1073741824}";
  private static final String REFILL =
      ON_PVC.replace("{storage:", "{lifecycle: {onPlannedRestart: Refill}, storage:");

  private static TestCluster running(String spec, String statistics) {
    TestCluster cluster =
        TestCluster.stable(
            ClusterSpec.read(TestCluster.spec(3).document().overlaidBy(Doc.of(spec))));
    for (String statistic : statistics.split(" ", -1)) {
      String[] pair = statistic.split("=", 2);
      cluster
          .podNames()
          .forEach(pod -> cluster.pod(pod).responses().set("namespace/test/" + pair[0], pair[1]));
    }
    return cluster;
  }

  private static List<SafetyCheck> blockers(TestCluster cluster) {
    return blockers(cluster, RESTART);
  }

  private static List<SafetyCheck> blockers(TestCluster cluster, DisruptionRequest request) {
    return DisruptionGuard.check(cluster.safety(), request)
            instanceof SafetyResult.Unsafe(var failed)
        ? failed.stream().map(FailedSafetyCheck::check).distinct().toList()
        : List.of();
  }

  /** The spec has 1 GiB and the default limits. */
  @ParameterizedTest
  @CsvSource({
    "storage-engine.data-size=536870912, false",
    "storage-engine.data-size=1073741824, true",
    "storage-engine.data-size=2147483648, true",
    "storage-engine.stop-writes-used-pct=20, false",
    "storage-engine.stop-writes-used-pct=90, true",
    "storage-engine.stop-writes-avail-pct=20, false",
    "stop-writes-sys-memory-pct=50, false",
    "indexes-memory-budget=1048576, false",
    "storage-engine.evict-used-pct=60, true"
  })
  void stopWritesBlocksOnlyARestartThatAddsNoRoom(String runningSetting, boolean blocked) {
    assertThat(blockers(running("{}", "stop_writes=true " + runningSetting)))
        .isEqualTo(blocked ? List.of(SafetyCheck.NO_STOP_WRITES) : List.of());
  }

  @ParameterizedTest
  @CsvSource({
    "statistics/system_free_mem_pct, 11, false",
    "statistics/system_free_mem_pct, 9, true",
    "namespace/test/indexes_memory_used_pct, 99, false",
    "namespace/test/indexes_memory_used_pct, 100, true"
  })
  void exceededMemoryLimitBlocksARemovalBeforeStopWritesIsReported(
      String statistic, String value, boolean blocked) {
    TestCluster cluster = ScaleDowns.scalingDown(4, 3);
    cluster.pod(TARGET).responses().set(statistic, value);

    assertThat(ScaleDowns.next(cluster, Duration.ofMinutes(1))).hasSize(blocked ? 0 : 1);
    assertThat(cluster.status().phaseReason().contains("is in stop-writes")).isEqualTo(blocked);
  }

  @Test
  void lackOfFreeBlocksDelaysARestartBeforeAnyWriteFails() {
    assertThat(blockers(running("{}", "storage-engine.stripe[0].free_wblocks=1")))
        .contains(SafetyCheck.NO_STOP_WRITES);
  }

  @Test
  void fullNodeDoesNotRestartForRoomIfTheOthersWouldBeKilled() {
    String spec = "{podSpec: {aerospikeContainer: {resources: {limits: {memory: 1280Mi}}}}}";
    String full = "stop_writes=true storage-engine.data-size=1000000000 data_used_pct=70";

    assertThat(blockers(running("{}", full))).isEmpty();
    assertThat(blockers(running(spec, full))).containsExactly(SafetyCheck.ENOUGH_CAPACITY);
  }

  @Test
  void enablingEvictionAndExpiryAddsRoom() {
    String spec =
        "{aerospikeConfig: {namespaces: [{name: test, replication-factor: 2, nsup-period: 2m, storage-engine: {type: memory, data-size: 1G}}]}}";

    assertThat(blockers(running(spec, "stop_writes=true nsup-period=0"))).isEmpty();
    assertThat(blockers(running(spec, "stop_writes=true nsup-period=120"))).isNotEmpty();
  }

  @Test
  void moreMemoryAddsRoomOnlyIfSystemMemoryIsExhausted() {
    String spec = "{podSpec: {aerospikeContainer: {resources: {limits: {memory: 8Gi}}}}}";
    TestCluster cluster = running(spec, "stop_writes=true");
    cluster.status(cluster.status().withAppliedSpec(TestCluster.spec(3).document()));
    assertThat(blockers(cluster)).containsExactly(SafetyCheck.NO_STOP_WRITES);

    cluster.pod(TARGET).responses().set("statistics/system_free_mem_pct", "9");
    assertThat(blockers(cluster)).isEmpty();

    cluster.status(cluster.status().withAppliedSpec(cluster.spec().document()));
    assertThat(blockers(cluster)).containsExactly(SafetyCheck.NO_STOP_WRITES);
  }

  @Test
  void recordsWithOneReplicaInMemoryBlockEvenALargerDataSize() {
    String full = "storage-engine.stripe[0].free_wblocks=1 storage-engine.data-size=536870912";

    assertThat(blockers(running("{}", full))).isEmpty();
    assertThat(blockers(running("{}", full + " objects=600")))
        .containsExactly(SafetyCheck.REPLICAS_COMPLETE);
  }

  @Test
  void onlyFullNodeInMemoryRestartsAlthoughItLacksRecords() {
    TestCluster cluster = running("{}", "objects=600 storage-engine.data-size=536870912");
    cluster
        .pod(TARGET)
        .responses()
        .set("namespace/test/storage-engine.stripe[0].free_wblocks", "1");

    assertThat(blockers(cluster)).isEmpty();

    cluster.pod(OTHER).responses().set("namespace/test/storage-engine.stripe[0].free_wblocks", "2");
    assertThat(blockers(cluster)).containsExactly(SafetyCheck.REPLICAS_COMPLETE);
  }

  @Test
  void refillWaitsUntilRecoveredNodeWasReplaced() {
    TestCluster cluster = recovered(OTHER);

    assertThat(blockers(cluster)).containsExactly(SafetyCheck.REPLICAS_COMPLETE);
    assertThat(blockers(cluster.copy().accept(Loss.UNREPLICATED_WRITES, "test"))).isEmpty();
    assertThat(blockers(running(ON_PVC, "objects=666").operatorState(cluster.operatorState())))
        .as("with Keep")
        .isEmpty();

    cluster.without(OTHER).reconcile();
    assertThat(cluster.operatorState().disruption().outOfBlocks()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({TARGET + ", false", OTHER + ", true"})
  void scaleDownWaitsWhileARemainingPodHasMarkedMissedWrites(String marked, boolean waits) {
    TestCluster cluster = running(ON_PVC, "objects=666");
    cluster.status(cluster.status().withAppliedSpec(cluster.spec().document()));
    String others = "ns=test:set=other:objects=0;".repeat(40);
    cluster
        .pod(marked)
        .responses()
        .set("sets/test", others + "ns=test:set=acko-missed-writes:objects=0;");

    List<SafetyCheck> blockers =
        blockers(cluster, DisruptionRequest.scaleDown("demo-0", 3, TARGET));

    assertThat(blockers.contains(SafetyCheck.REPLICAS_COMPLETE)).isEqualTo(waits);
    assertThat(blockers(cluster)).as("a restart that keeps the files").isEmpty();
  }

  @Test
  void nodeWithoutASetNameForTheMarkHoldsBackOnlyTheRefillOfOthers() {
    String sets = "ns=test:set=a:objects=1;".repeat(4095);
    TestCluster refilling = running(REFILL, "objects=666");
    refilling.pod(OTHER).responses().set("sets/test", sets);
    TestCluster keeping = running(ON_PVC, "objects=666");
    keeping.pod(OTHER).responses().set("sets/test", sets);

    assertThat(blockers(refilling)).contains(SafetyCheck.REPLICAS_COMPLETE);
    assertThat(blockers(keeping)).isEmpty();
    assertThat(blockers(keeping, DisruptionRequest.scaleDown("demo-0", 3, TARGET)))
        .doesNotContain(SafetyCheck.REPLICAS_COMPLETE);
  }

  @ParameterizedTest
  @CsvSource({"1, false", "2, true"})
  void markCountsBesideAStoppedPodUnlessThereIsOneReplica(String factor, boolean isListed) {
    TestCluster cluster = TestCluster.stable(2);
    cluster
        .pod("demo-0-0")
        .responses()
        .set("namespace/test/replication-factor", factor)
        .set("namespace/test/effective_replication_factor", "1")
        .set("sets/test", "ns=test:set=acko-missed-writes:objects=0;");

    assertThat(new MissingWrites(cluster.safety(), "test").arePossibleOn("demo-0-0"))
        .isEqualTo(isListed);
  }

  @Test
  void onlyNodeThatLacksWritesIsRefilled() {
    assertThat(refilled(recovered(TARGET))).containsExactly("test");
  }

  @Test
  void missingReplicasBlockRefillAndScaleDownWithoutAnyHistory() {
    assertThat(blockers(running(REFILL, "objects=600")))
        .containsExactly(SafetyCheck.REPLICAS_COMPLETE);
    assertThat(blockers(running(REFILL, "objects=665"))).as("inexact counts").isEmpty();
    assertThat(blockers(running(ON_PVC, "objects=600"))).isEmpty();
    assertThat(
            blockers(
                running(ON_PVC, "objects=600"), DisruptionRequest.scaleDown("demo-0", 3, TARGET)))
        .contains(SafetyCheck.REPLICAS_COMPLETE);
  }

  /** Each of the three nodes had 333 master records, and 666 records with the replicas. */
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "the replicas lag behind a bulk load,     500, 900,   0, REPLICAS_COUNTED",
    "the load was seen a moment ago,          500, 900,  30, REPLICAS_COUNTED",
    "the replicas have not caught up,         500, 900,  31, REPLICAS_COMPLETE",
    "a few inserts cannot explain the counts, 335, 600,   0, REPLICAS_COMPLETE",
    "more is missing than the load has added, 400, 700,   0, REPLICAS_COMPLETE",
    "the replicas keep up with a bulk load,   500, 1000,  0,"
  })
  void bulkLoadDelaysTheVerdictOnMissingReplicas(
      String situation, int masters, int objects, int seconds, @Nullable SafetyCheck blocker) {
    TestCluster cluster = loaded(running("{}", "objects=666"), masters, objects);
    cluster.later(Duration.ofSeconds(seconds));

    assertThat(blockers(cluster)).containsExactlyElementsOf(Stream.ofNullable(blocker).toList());
    EvictionChecks drains = new EvictionChecks(cluster.safety());
    assertThat(drains.evictableMembers(1)).isEqualTo(blocker == null ? 1 : 0);
    assertThat(drains.refusal().isPresent())
        .as("the status offers to accept a loss")
        .isEqualTo(blocker == SafetyCheck.REPLICAS_COMPLETE);
  }

  @Test
  void bulkLoadIsNoticedAcrossAReadingWithoutAllNodes() {
    TestCluster cluster = running("{}", "objects=666");
    cluster.observed();
    cluster.pod(OTHER).joining();
    cluster.reporting("namespace/test/master_objects", "500").observed();
    cluster.pod(OTHER).server(ServerContainerState.READY);

    assertThat(blockers(cluster.reporting("namespace/test/objects", "900")))
        .containsExactly(SafetyCheck.REPLICAS_COUNTED);
  }

  @Test
  void bulkLoadDoesNotExcuseANodeThatRanOutOfBlocks() {
    assertThat(blockers(loaded(recovered(OTHER), 500, 900)))
        .containsExactly(SafetyCheck.REPLICAS_COMPLETE);
  }

  @Test
  void bulkLoadDoesNotDelayARestartThatKeepsTheData() {
    assertThat(blockers(loaded(running(ON_PVC, "objects=666"), 500, 900))).isEmpty();
  }

  /** Lets the operator read the counts before and after clients have added records. */
  private static TestCluster loaded(TestCluster cluster, int masters, int objects) {
    cluster.observed();
    cluster
        .reporting("namespace/test/master_objects", String.valueOf(masters))
        .reporting("namespace/test/objects", String.valueOf(objects))
        .observed();
    return cluster;
  }

  @Test
  void missingReplicasBlockARestartWhileThePvcIsBeingDeleted() {
    TestCluster cluster = running(ON_PVC, "objects=600").withPvcs();
    cluster.withObject(
        PvcFixtures.terminating(
            cluster.observed().object(ObjectNames.pvc("data", TARGET)).orElseThrow()));

    assertThat(blockers(cluster)).containsExactly(SafetyCheck.REPLICAS_COMPLETE);
  }

  @Test
  void restartThatAddsRoomToFullNodesSkipsTheRefill() {
    assertThat(refilled(running(REFILL, OUT_OF_BLOCKS))).isEmpty();
  }

  @Test
  void fullNodeThatStallsMigrationsRestartsWithoutItsRefill() {
    TestCluster cluster =
        running(REFILL, OUT_OF_BLOCKS)
            .accept(new Loss(List.of(":refill", ":unreplicated"), ""), "test");

    assertThat(refilled(cluster)).containsExactly("test");
    assertThat(refilled(migrating(cluster).later(Duration.ofSeconds(30)))).isEmpty();
  }

  /** Returns a cluster with Refill in which a pod was out of blocks during one reconcile. */
  private static TestCluster recovered(String pod) {
    TestCluster cluster =
        running(
            REFILL,
            OUT_OF_BLOCKS.replace("wblocks=8", "wblocks=20") + " data_total_bytes=1073741824");
    String blocks = "namespace/test/storage-engine.file[0].free_wblocks";
    cluster.pod(pod).responses().set(blocks, "8");
    cluster.reconcile();
    cluster.pod(pod).responses().set(blocks, "20");
    cluster.reconcile();
    return cluster;
  }

  /** Returns the namespaces that the restart empties. It must pass the safety checks. */
  private static List<String> refilled(TestCluster cluster) {
    assertThat(blockers(cluster)).isEmpty();
    SafetyContext context =
        cluster.safety().with(EffectClassifier.classify(RESTART, cluster.safety()));
    return PlannedRefills.plan(context).orElseThrow().namespaces();
  }

  @Test
  void fullNodeOnAPvcRestartsOnceItHasStalledMigrations() {
    TestCluster cluster = migrating(running(ON_PVC, OUT_OF_BLOCKS));

    assertThat(blockers(cluster)).contains(SafetyCheck.NO_MIGRATIONS);
    assertThat(blockers(cluster.later(Duration.ofSeconds(30)))).isEmpty();
  }

  @Test
  void fullNodeInMemoryAlwaysWaitsForMigrations() {
    TestCluster cluster =
        migrating(
            running(
                "{}",
                "storage-engine.stripe[0].free_wblocks=1 storage-engine.data-size=536870912"));

    assertThat(blockers(cluster.later(Duration.ofHours(1)))).contains(SafetyCheck.NO_MIGRATIONS);
  }

  @Test
  void podThatLacksTheFullNamespaceRestartsOnceMigrationsHaveStalled() {
    TestCluster cluster = migrating(withoutFullNamespace(MORE_ON_PVC));

    assertThat(blockers(cluster)).contains(SafetyCheck.NO_MIGRATIONS);
    assertThat(blockers(cluster.later(Duration.ofSeconds(30)))).isEmpty();
    assertThat(StalledMigrations.needRoomWithoutRestart(cluster.safety())).isFalse();
    assertThat(
            blockers(
                cluster, DisruptionRequest.restart(List.of(OTHER), RestartReason.MANUAL_RESTART)))
        .contains(SafetyCheck.NO_MIGRATIONS, SafetyCheck.NO_STOP_WRITES);
  }

  @Test
  void podThatLacksTheFullNamespaceWaitsForMigrationsIfItWouldLoseOtherRecords() {
    TestCluster cluster = migrating(withoutFullNamespace("{type: memory, data-size: 1G}"));

    assertThat(blockers(cluster.later(Duration.ofHours(1)))).contains(SafetyCheck.NO_MIGRATIONS);
  }

  @Test
  void restartThatGivesAPodTheFullNamespaceAddsRoom() {
    assertThat(blockers(withoutFullNamespace(MORE_ON_PVC))).isEmpty();
  }

  /**
   * Returns a cluster whose target runs only namespace {@code more}, which has this storage engine.
   * The spec also has {@code test}, for which the other pods have no free blocks.
   */
  private static TestCluster withoutFullNamespace(String engine) {
    String more = "{name: more, replication-factor: 2, storage-engine: " + engine + "}";
    TestCluster cluster =
        running(
            ON_PVC.replace("namespaces: [", "namespaces: [" + more + ", "),
            OUT_OF_BLOCKS.replace("268435456", "1073741824") + " ns_cluster_size=2");
    ClusterSpec both = cluster.spec();
    ClusterSpec removed =
        PersistentClusters.edited(both, "{aerospikeConfig: {namespaces: [" + more + "]}}");
    cluster.withSpec(removed).addPod(TARGET, 0, TestCluster.KEY);
    cluster.withSpec(both).status(cluster.status().withAppliedSpec(removed.document()));
    for (String pod : cluster.podNames()) {
      cluster
          .pod(pod)
          .responses()
          .namespace("more", 3)
          .set("namespaces", pod.equals(TARGET) ? "more" : "more;test");
    }
    return cluster.reporting("statistics/cluster_key", "B1").reporting("cluster-stable", "B1");
  }

  private static TestCluster migrating(TestCluster cluster) {
    cluster.pod(TARGET).responses().set("statistics/migrate_partitions_remaining", "9");
    return cluster.status(
        cluster.status().toBuilder()
            .migration(Optional.of(new MigrationStatus(true, 9, cluster.now())))
            .build());
  }
}
