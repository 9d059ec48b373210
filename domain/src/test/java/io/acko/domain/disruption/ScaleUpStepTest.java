package io.acko.domain.disruption;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.TestCluster;
import io.acko.domain.disruption.facts.NewPods;
import io.acko.domain.disruption.facts.ScaleUpStep;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.PodProblem;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Problem;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ScaleUpStepTest {
  private static final String REMAINING = "statistics/migrate_partitions_remaining";
  private static final String OBJECTS = "namespace/test/objects";
  private static final Duration FLUSH = Duration.ofSeconds(2);

  @ParameterizedTest(name = "factor {0} in effect, {1} in the spec: {2} pods")
  @CsvSource({"1,1,5", "2,2,5", "3,3,6", "4,4,7", "2,3,5", "3,2,5"})
  void addsFewerPodsThanTheLowestFactor(int running, int specified, int expected) {
    TestCluster cluster =
        TestCluster.stable(TestCluster.spec(4), running)
            .withUnappliedSpec(TestCluster.withReplicationFactor(TestCluster.spec(8), specified));
    assertThat(replicas(cluster)).containsExactly(expected);
  }

  @Test
  void nextPodFollowsWhenMigrationsHaveEndedAndAreFlushed() {
    TestCluster cluster = TestCluster.stable(3).withUnappliedSpec(TestCluster.spec(6));
    cluster.reconcile();
    assertThat(cluster.replicasOf("demo-0")).isEqualTo(4);
    assertThat(replicas(cluster.later(Duration.ofHours(1)))).containsExactly(4);

    join(cluster, "demo-0-3", 0).reporting(REMAINING, "9").reconcile();
    assertThat(cluster.status().phaseReason()).contains("when demo-0-3 has joined");
    assertThat(cluster.status().phase()).isPresent().get().isNotEqualTo(ClusterPhase.COMPLETED);
    assertThat(cluster.status().problems()).noneMatch(Problem::needsPerson);

    cluster.reporting(REMAINING, "0").reconcile();
    cluster.later(FLUSH.minusMillis(300)).reconcile();
    assertThat(cluster.replicasOf("demo-0")).isEqualTo(4);
    assertThat(cluster.lastResult().requeue().at()).contains(cluster.now().plusMillis(300));
    cluster.later(Duration.ofMillis(300)).reconcile();
    assertThat(cluster.replicasOf("demo-0")).isEqualTo(5);
  }

  @Test
  void longerFlushPeriodLengthensTheWait() {
    TestCluster cluster = filling().withUnappliedSpec(withFlushPeriod(TestCluster.spec(6), 5000));
    assertThat(step(cluster.reporting(REMAINING, "0")).awaited())
        .contains(new NewPods.Wait.Flush(Duration.ofSeconds(10)));
  }

  @Test
  void noRestartBeginsBetweenTwoSteps() {
    TestCluster cluster = filling().withSpec(TestCluster.changed(TestCluster.spec(4)));
    cluster.withUnappliedSpec(TestCluster.changed(TestCluster.spec(6))).reporting(REMAINING, "0");
    for (int i = 0; i < 4; i++) {
      cluster.reconcile();
    }
    assertThat(cluster.operatorState().journal().entries()).isEmpty();
  }

  @Test
  void raisingTheSizeAgainAddsNoPod() {
    assertThat(replicas(filling().withUnappliedSpec(TestCluster.spec(8)))).containsExactly(4);
  }

  @Test
  void lostStatusAndRestartedOperatorStillWait() {
    TestCluster cluster = filling().status(ClusterStatus.NONE);
    cluster.forgetReadings();
    assertThat(replicas(cluster)).containsExactly(4);
    assertThat(replicas(cluster.reporting(REMAINING, "0"))).containsExactly(4);
    assertThat(replicas(cluster.later(FLUSH))).containsExactly(5);
  }

  @Test
  void nextPodFollowsWhenMigrationsStall() {
    TestCluster cluster = filling();
    assertThat(replicas(cluster.later(Duration.ofSeconds(29)))).containsExactly(4);
    assertThat(replicas(cluster.reporting(REMAINING, "8"))).containsExactly(4);
    assertThat(replicas(cluster.later(Duration.ofSeconds(29)))).containsExactly(4);
    assertThat(replicas(cluster.later(Duration.ofSeconds(1)))).containsExactly(5);
  }

  @Test
  void slowMigrationOfALargePartitionIsNoStall() {
    TestCluster cluster = filling();
    for (int sent = 1; sent <= 5; sent++) {
      cluster.reporting("namespace/test/migrate_records_transmitted", String.valueOf(sent));
      assertThat(replicas(cluster)).containsExactly(4);
      assertThat(replicas(cluster.later(Duration.ofSeconds(20)))).containsExactly(4);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "migrate-threads",
        "migrate-max-num-incoming",
        "migrate-threads migrate-max-num-incoming"
      })
  void pausedMigrationsAreNoStall(String settings) {
    TestCluster cluster = filling();
    List.of(settings.split(" ")).forEach(name -> cluster.reporting("service/" + name, "0"));
    assertThat(replicas(cluster.later(Duration.ofHours(1)))).containsExactly(4);

    assertThat(replicas(cluster.reporting(REMAINING, "0"))).containsExactly(4);
    assertThat(replicas(cluster.later(FLUSH))).containsExactly(5);
  }

  @Test
  void timeOfAPauseDoesNotCountTowardsAStall() {
    TestCluster cluster = filling().reporting("service/migrate-threads", "0");
    assertThat(replicas(cluster.later(Duration.ofHours(1)))).containsExactly(4);

    assertThat(replicas(cluster.reporting("service/migrate-threads", "1"))).containsExactly(4);
    assertThat(replicas(cluster.later(Duration.ofSeconds(30)))).containsExactly(5);
  }

  @Test
  void holdForAnAbsentPodDoesNotDelayTheNextPod() {
    TestCluster cluster = filling();
    cluster.pod("demo-0-1").down("crashed");
    cluster.joined("D").reporting(REMAINING, "9");
    cluster.reporting("service/migrate-threads", "0");
    cluster.reporting("service/migrate-max-num-incoming", "0").reconcile();
    assertThat(replicas(cluster.later(Duration.ofSeconds(30)))).containsExactly(5);
  }

  @Test
  void silentMemberIsNeitherAnEndNorAStall() {
    TestCluster cluster = filling().reporting(REMAINING, "0");
    cluster.pod("demo-0-1").unreachable();
    assertThat(replicas(cluster)).containsExactly(4);
    assertThat(replicas(cluster.later(Duration.ofHours(1)))).containsExactly(4);
  }

  @Test
  void unhealthyClusterGetsItsFirstPodAtOnceAndTheNextAfterTheMigrations() {
    TestCluster cluster = TestCluster.stable(3).withUnappliedSpec(TestCluster.spec(6));
    cluster.pod("demo-0-1").down("crashed");
    assertThat(replicas(cluster.joined("B").reporting(REMAINING, "9"))).containsExactly(4);
    join(cluster.replicas("demo-0", 4), "demo-0-3", 0);
    assertThat(replicas(cluster)).containsExactly(4);
    assertThat(replicas(cluster.later(FLUSH))).containsExactly(5);
  }

  @Test
  void onlyAClusterThatIsKnownToBeEmptyGetsAllPods() {
    TestCluster cluster =
        TestCluster.stable(3).withUnappliedSpec(TestCluster.spec(6)).reporting(OBJECTS, "0");
    assertThat(replicas(cluster)).containsExactly(6);
    cluster.pod("demo-0-1").responses().omit(OBJECTS);
    assertThat(replicas(cluster)).containsExactly(4);
    cluster.podNames().forEach(pod -> cluster.pod(pod).unreachable());
    assertThat(replicas(cluster)).containsExactly(4);
    assertThat(replicas(cluster.status(ClusterStatus.NONE))).containsExactly(3);
  }

  @Test
  void stepIsCountedAcrossRacksAndGoesToTheSmallest() {
    TestCluster cluster = TestCluster.stable(racks(4, 2)).withUnappliedSpec(racks(8, 3));
    assertThat(replicas(cluster)).containsExactly(2, 2, 1);
    cluster.reconcile();
    assertThat(replicas(cluster)).containsExactly(2, 2, 1);
  }

  @Test
  void podThatCannotStartHoldsUpOnlyItsRack() {
    TestCluster cluster = TestCluster.stable(racks(4, 2)).withUnappliedSpec(racks(8, 2));
    cluster.reconcile();
    cluster
        .addPod("demo-1-2", 1, "0")
        .server(ServerContainerState.ABSENT)
        .createdAt(cluster.now())
        .failing(PodProblem.ofPod("ImagePullBackOff", "no such image"));
    assertThat(replicas(cluster.later(Duration.ofSeconds(59)))).containsExactly(3, 2);
    assertThat(replicas(cluster.later(Duration.ofSeconds(2)))).containsExactly(3, 3);

    cluster.replicas("demo-2", 3);
    join(cluster, "demo-2-2", 2);
    assertThat(replicas(cluster)).containsExactly(3, 3);
    assertThat(replicas(cluster.later(FLUSH))).containsExactly(3, 4);
  }

  @Test
  void silentServerThatCannotJoinHoldsUpOnlyItsRack() {
    TestCluster cluster = TestCluster.stable(racks(4, 2)).withUnappliedSpec(racks(8, 2));
    cluster.reconcile();
    cluster.addPod("demo-1-2", 1, "0").waitingSilently().createdAt(cluster.now());
    assertThat(replicas(cluster)).containsExactly(3, 2);
    assertThat(replicas(cluster.later(Duration.ofSeconds(59)))).containsExactly(3, 2);
    assertThat(replicas(cluster.later(Duration.ofSeconds(2)))).containsExactly(3, 3);
  }

  @Test
  void podThatIsOnlySlowHoldsUpEveryRack() {
    TestCluster cluster = TestCluster.stable(racks(4, 2)).withUnappliedSpec(racks(8, 2));
    cluster.reconcile();
    cluster.addPod("demo-1-2", 1, "0").server(ServerContainerState.ABSENT).createdAt(cluster.now());
    assertThat(replicas(cluster.later(Duration.ofMinutes(2)))).containsExactly(3, 2);
  }

  @Test
  void restoredStatefulSetGetsItsFormerPodsAndOneNewPod() {
    TestCluster cluster = TestCluster.stable(4).withUnappliedSpec(TestCluster.spec(8));
    assertThat(replicas(withoutPods(cluster))).containsExactly(5);
  }

  @Test
  void newClusterGetsAllPods() {
    assertThat(replicas(withoutPods(TestCluster.fresh(TestCluster.spec(6))))).containsExactly(6);
  }

  @Test
  void clusterOnItsOldPvcsGetsTheirPodsAndOneNewPod() {
    TestCluster cluster = withoutPods(TestCluster.fresh(PersistentClusters.spec(3, 2)).withPvcs());
    assertThat(replicas(cluster.withUnappliedSpec(PersistentClusters.spec(6, 2))))
        .containsExactly(4);
  }

  @Test
  void clusterOnItsOldPvcsGetsThePodsThatItsMinimumRequires() {
    TestCluster cluster = withoutPods(TestCluster.fresh(PersistentClusters.spec(3, 2)).withPvcs());
    ClusterSpec spec =
        PersistentClusters.edited(
            PersistentClusters.spec(6, 2), "{aerospikeConfig: {service: {min-cluster-size: 5}}}");
    assertThat(replicas(cluster.withUnappliedSpec(spec))).containsExactly(5);
  }

  private static TestCluster withoutPods(TestCluster cluster) {
    cluster.podNames().forEach(cluster::without);
    return cluster.withoutObject(new ObjectRef(ObjectKind.STATEFUL_SET, "demo-0"));
  }

  /** Returns a cluster that grows from three pods to six, and is filling the fourth. */
  private static TestCluster filling() {
    TestCluster cluster = TestCluster.stable(3).withUnappliedSpec(TestCluster.spec(6));
    cluster.reconcile();
    join(cluster, "demo-0-3", 0).reporting(REMAINING, "9").reconcile();
    return cluster;
  }

  private static TestCluster join(TestCluster cluster, String pod, int rack) {
    cluster.addPod(pod, rack, "C");
    return cluster.joined("C");
  }

  private static List<Integer> replicas(TestCluster cluster) {
    return step(cluster).replicas();
  }

  private static ScaleUpStep step(TestCluster cluster) {
    return ScaleUpStep.of(cluster.context().safety());
  }

  private static ClusterSpec withFlushPeriod(ClusterSpec spec, int millis) {
    JsonObject config = spec.aerospikeConfig().orElseThrow();
    JsonObject engine = JsonObject.of("flush-max-ms", JsonValue.of(millis));
    JsonObject namespace =
        config
            .list("namespaces")
            .maps()
            .getFirst()
            .overlaidBy(JsonObject.of("storage-engine", engine));
    return ClusterSpec.read(
        spec.document()
            .with("aerospikeConfig", config.with("namespaces", JsonArray.of(namespace))));
  }

  private static ClusterSpec racks(int size, int count) {
    List<JsonObject> racks =
        IntStream.rangeClosed(1, count)
            .mapToObj(id -> JsonObject.of("id", JsonValue.of(id)))
            .toList();
    return ClusterSpec.read(
        Clusters.specDocument(size)
            .with("rackConfig", JsonObject.of("racks", JsonArray.of(racks))));
  }
}
