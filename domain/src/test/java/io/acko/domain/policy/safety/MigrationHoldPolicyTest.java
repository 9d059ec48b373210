package io.acko.domain.policy.safety;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Doc;
import io.acko.domain.TestCluster;
import io.acko.domain.aerospike.info.MigrationRequest;
import io.acko.domain.capacity.ClusterCapacity;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ScaleDowns;
import io.acko.domain.policy.SentRequests;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.MigrationSettings;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MigrationHoldPolicyTest {
  private static final String POD = "demo-0-2";
  private static final String USED = "namespace/test/data_used_pct";
  private static final String FREE_BLOCKS = "namespace/test/storage-engine.file[0].free_wblocks";
  private static final Duration UNLIMITED = MigrationSettings.NO_DEADLINE;

  private final TestCluster cluster = TestCluster.stable(3).withAgents().reporting(USED, "55");

  @Test
  void clusterWithRoomCostsNoWrite() {
    assertThat(annotations(cluster.reporting(USED, "30"))).isEmpty();
  }

  @Test
  void tellsEveryPodOnceAndLaterPodsThroughTheConfigMap() {
    assertThat(annotations(cluster)).containsExactly("unlimited", "unlimited", "unlimited");

    cluster.toldToHold(UNLIMITED).reconcile();

    assertThat(cluster.observed().configMapEntry(0, StartupFiles.MIGRATION_HOLD))
        .contains("unlimited");
    assertThat(ScaleDowns.next(cluster, Duration.ofMinutes(1))).isEmpty();
  }

  @Test
  void usageNearTheLimitDoesNotToggleTheAnnotation() {
    assertThat(annotations(cluster.reporting(USED, "44"))).isEmpty();
    assertThat(annotations(cluster.toldToHold(UNLIMITED))).isEmpty();
    assertThat(annotations(cluster.reporting(USED, "40"))).containsExactly("0", "0", "0");
  }

  @Test
  void usageDuringAMigrationDecidesNothing() {
    cluster.reporting("statistics/migrate_partitions_remaining", "9");

    assertThat(annotations(cluster)).isEmpty();
    assertThat(annotations(cluster.toldToHold(UNLIMITED).reporting(USED, "10"))).isEmpty();
  }

  @Test
  void oneOlderPodWithdrawsTheHold() {
    cluster.toldToHold(UNLIMITED).pod(POD).mounts();

    assertThat(annotations(cluster)).containsExactly("0", "0");
  }

  @ParameterizedTest
  @CsvSource({"30m, 1800", "0s, 0"})
  void specChangesTheDeadlineOfARunningHold(String limit, String seconds) {
    holdWithoutLastPod(cluster.toldToHold(UNLIMITED));
    cluster.withSpec(
        ClusterSpec.read(
            cluster
                .spec()
                .document()
                .overlaidBy(Doc.of("{lifecycle: {maxMigrationHold: " + limit + "}}"))));

    assertThat(annotations(cluster)).containsExactly(seconds, seconds);
  }

  @Test
  void otherNodesHoldBeforeThePodIsDeleted() {
    List<WriteStep> steps = restart(cluster.toldToHold(UNLIMITED));

    assertThat(steps.getLast().removesPod()).isTrue();
    assertThat(steps).noneMatch(WriteStep::isBestEffort);
    assertThat(SentRequests.in(steps))
        .isEqualTo(
            Map.of(
                "demo-0-0",
                MigrationRequest.holdUntil(3),
                "demo-0-1",
                MigrationRequest.holdUntil(3)));
  }

  @Test
  void restartWithRoomLetsTheServersCopy() {
    assertThat(restart(cluster.reporting(USED, "30")))
        .singleElement()
        .matches(WriteStep::removesPod);
  }

  @Test
  void statusReportsAHoldOnlyWhileTheServersShowIt() {
    restart(cluster.toldToHold(UNLIMITED));
    holdWithoutLastPod(cluster);

    assertThat(SentRequests.in(cluster.reconcile().plan().steps())).isEmpty();
    assertThat(cluster.status().problem(Reason.MIGRATIONS_HELD).orElseThrow().message())
        .contains(POD, "one running copy, only in memory");

    cluster
        .reporting("service/migrate-threads", "1")
        .reporting("service/migrate-max-num-incoming", "4")
        .later(Duration.ofSeconds(15))
        .reconcile();

    assertThat(cluster.status().problem(Reason.MIGRATIONS_HELD)).isEmpty();
  }

  /** A hold until the remaining two nodes are members would end at once. */
  @Test
  void restartedServerHoldsAgainUntilTheAbsentPodIsBack() {
    holdWithoutLastPod(cluster.toldToHold(UNLIMITED));
    cluster
        .later(Duration.ofMinutes(1))
        .pod("demo-0-1")
        .restartContainer()
        .responses()
        .set("statistics/uptime", "20")
        .set("service/migrate-threads", "1")
        .set("service/migrate-max-num-incoming", "4");

    assertThat(new MigrationHoldPolicy().evaluate(cluster.context()))
        .isInstanceOfSatisfying(
            PolicyResult.Apply.class,
            apply ->
                assertThat(SentRequests.in(apply.steps()))
                    .isEqualTo(Map.of("demo-0-1", MigrationRequest.holdUntil(3))));
  }

  @Test
  void endsTheHoldThatARemovedPodHasBegun() {
    TestCluster shrinking = ScaleDowns.scalingDown(3, 2).withAgents();
    ScaleDowns.rescale(shrinking);
    holdWithoutLastPod(shrinking.replicas("demo-0", 2).toldToHold(UNLIMITED));

    assertThat(annotations(shrinking)).containsExactly("0", "0");
    shrinking.reconcile();
    assertThat(shrinking.status().problem(Reason.MIGRATIONS_HELD)).isEmpty();
  }

  @Test
  void holdEndsOnceTheCopyWouldFit() {
    holdWithoutLastPod(cluster.toldToHold(UNLIMITED));

    assertThat(annotations(cluster.reporting(USED, "55"))).isEmpty();
    assertThat(annotations(cluster.reporting(USED, "30"))).containsExactly("0", "0");
  }

  /** By their number, all records seem to have two replicas, but the large ones may have one. */
  @Test
  void rewrittenSmallRecordsDoNotMakeTheCopySeemToFit() {
    holdWithoutLastPod(cluster.toldToHold(UNLIMITED));

    cluster
        .reporting("namespace/test/master_objects", "50000")
        .reporting("namespace/test/objects", "99000");

    assertThat(annotations(cluster)).isEmpty();
  }

  /** Each of 123 records takes a block, and a node has 120 writable blocks. */
  @ParameterizedTest
  @ValueSource(ints = {0, 5, 600, 100_000})
  void tinyRecordsDoNotHideTheBlocksThatLargeRecordsNeed(int tiny) {
    storeLargeRecords(cluster, 82, tiny);
    assertThat(annotations(cluster)).containsExactly("unlimited", "unlimited", "unlimited");

    holdWithoutLastPod(cluster.toldToHold(UNLIMITED));
    assertThat(annotations(storeLargeRecords(cluster, 82, tiny))).isEmpty();

    assertThat(annotations(storeLargeRecords(cluster, 60, tiny))).containsExactly("0", "0");
  }

  /** The mean share of three nodes fits, but so few records can be spread unevenly. */
  @Test
  void tinyRecordsDoNotShrinkTheMarginWithWhichTheHoldBegan() {
    TestCluster four = storeLargeRecords(TestCluster.stable(4).withAgents(), 77, 0);
    assertThat(annotations(four)).hasSize(4).containsOnly("unlimited");

    holdWithout("demo-0-3", four.toldToHold(UNLIMITED));

    assertThat(annotations(storeLargeRecords(four, 77, 100_000))).isEmpty();
    assertThat(annotations(storeLargeRecords(four, 55, 100_000))).containsExactly("0", "0", "0");
  }

  @Test
  void holdEndsOnceLargeRecordsHaveMoreRoom() {
    holdWithoutLastPod(cluster.toldToHold(UNLIMITED));
    storeLargeRecords(cluster, 82, 600)
        .reporting("namespace/test/storage-engine.filesize", String.valueOf(2L << 30))
        .reporting(FREE_BLOCKS, String.valueOf(256 - 84));

    assertThat(annotations(cluster)).containsExactly("0", "0");
  }

  /** Four nodes have 45% each in dense blocks, so three nodes would have 60%. */
  @Test
  void raisedRecordLimitAloneCausesNoHold() {
    TestCluster four =
        storeLargeRecords(TestCluster.stable(4).withAgents(), 58, 1_000_000).reporting(USED, "45");

    assertThat(annotations(four)).isEmpty();
  }

  /** Half of the bytes in the blocks are gaps, which the copied records will not have. */
  @ParameterizedTest
  @ValueSource(strings = {"1048576", "2097152"})
  void gapsAreNotMistakenForRecordsThatTheLimitForbids(String limit) {
    storeLargeRecords(cluster, 78, 100_000).reporting("namespace/test/max-record-size", limit);

    assertThat(annotations(cluster)).isEmpty();
  }

  @Test
  void amountOfDataDoesNotDependOnWhetherTheAbsentPodIsIgnored() {
    holdWithoutLastPod(cluster.toldToHold(UNLIMITED));
    cluster
        .reporting("namespace/test/master_objects", "50000")
        .reporting("namespace/test/objects", "99000");

    assertThat(dataBytes(List.of("demo-0-0", "demo-0-1")))
        .isEqualTo(dataBytes(List.of("demo-0-0", "demo-0-1", POD)));
  }

  @Test
  void holdContinuesWhileTheUsageIsUnknown() {
    holdWithoutLastPod(cluster.toldToHold(UNLIMITED));

    cluster.reporting(USED, "30").pod("demo-0-1").unreachable();

    assertThat(annotations(cluster)).isEmpty();
  }

  private static List<WriteStep> restart(TestCluster cluster) {
    return ScaleDowns.next(
        cluster.withSpec(TestCluster.changed(cluster.spec())), Duration.ofMinutes(1));
  }

  private double dataBytes(List<String> members) {
    return ClusterCapacity.of(cluster.observed(), members, cluster.now())
        .known()
        .map(capacity -> capacity.loads().get("test"))
        .orElseThrow()
        .dataBytes();
  }

  /** Gives each node a file of 1 GiB with these numbers of records of 4.3 MB and of 64 bytes. */
  private static TestCluster storeLargeRecords(TestCluster cluster, int large, int tiny) {
    return cluster
        .reporting("namespace/test/max-record-size", "8388608")
        .reporting("namespace/test/storage-engine", "device")
        .reporting("namespace/test/storage-engine.file[0]", "/a")
        .reporting("namespace/test/storage-engine.filesize", String.valueOf(1L << 30))
        .reporting(FREE_BLOCKS, String.valueOf(128 - 2 - large))
        .reporting(
            "namespace/test/data_used_bytes", String.valueOf(large * 4_300_000L + tiny * 64L))
        .reporting("namespace/test/objects", String.valueOf(large + tiny))
        .reporting("namespace/test/master_objects", String.valueOf((large + tiny) / 2));
  }

  private static void holdWithoutLastPod(TestCluster cluster) {
    holdWithout(POD, cluster);
  }

  private static void holdWithout(String pod, TestCluster cluster) {
    cluster
        .without(pod)
        .joined("B0B")
        .reporting(USED, "55")
        .reporting("statistics/migrate_partitions_remaining", "2700")
        .reporting("namespace/test/migrate_tx_partitions_remaining", "1350")
        .reporting("service/migrate-threads", "0")
        .reporting("service/migrate-max-num-incoming", "0");
    // Each of the two has partitions that the other lacks.
    cluster.pod("demo-0-0").responses().set("replicas", "test:0,2,8A==,CA==");
    cluster.pod("demo-0-1").responses().set("replicas", "test:0,2,Dw==,gA==");
  }

  private static List<String> annotations(TestCluster cluster) {
    return new MigrationHoldPolicy().evaluate(cluster.context()) instanceof PolicyResult.Apply apply
        ? apply.steps().stream().map(step -> ((WriteStep.Annotate) step).value()).toList()
        : List.of();
  }
}
