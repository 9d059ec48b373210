package io.acko.domain.policy.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.FullText;
import io.acko.domain.PvcFixtures;
import io.acko.domain.TestCluster;
import io.acko.domain.disruption.facts.DataLossOverride.Loss;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.AerospikeEndpoint;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.PodProblem;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.ScaleDowns;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.Condition;
import io.acko.domain.status.Condition.Status;
import io.acko.domain.status.ConditionType;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HibernationPolicyTest {
  private static final Duration WHILE = Duration.ofMinutes(2);

  @Test
  void stopsAllPodsAfterRaisingMinClusterSize() {
    TestCluster cluster = TestCluster.stable(Clusters.persistent(3)).withSpec(hibernated(3));

    List<WriteStep> steps = ScaleDowns.next(cluster, WHILE);

    assertThat(steps).hasSize(2);
    assertThat(orders(steps.getFirst())).containsExactly("min-cluster-size=3");
    assertThat(((WriteStep.SendInfoCommands) steps.getFirst()).nodes()).hasSize(3);
    assertThat(((WriteStep.Scale) steps.getLast()).replicas()).isZero();
    assertThat(cluster.operatorState().hibernation().orElseThrow().replicasOf("demo-0"))
        .as("recorded before any pod stops")
        .isEqualTo(3);
  }

  @Test
  void hibernatedClusterKeepsPvcsAndCausesNoWrites() {
    TestCluster cluster = sleeping(3);

    assertThat(cluster.status().phase()).contains(ClusterPhase.HIBERNATED);
    assertThat(condition(cluster, ConditionType.AVAILABLE).status()).isEqualTo(Status.FALSE);
    assertThat(condition(cluster, ConditionType.AVAILABLE).reason()).isEqualTo("Hibernated");
    assertThat(condition(cluster, ConditionType.READY).status()).isEqualTo(Status.TRUE);
    assertThat(cluster.status().condition(ConditionType.DATA_AT_RISK)).isEmpty();
    assertThat(cluster.status().condition(ConditionType.DISRUPTION_BLOCKED)).isEmpty();
    for (int day = 0; day < 3; day++) {
      var before = cluster.status();
      assertThat(cluster.later(Duration.ofDays(1)).reconcile().plan().steps()).isEmpty();
      assertThat(cluster.status()).isEqualTo(before);
      assertThat(cluster.lastResult().requeue().at()).isEmpty();
    }
  }

  @Test
  void nonPersistentDataBlocksUntilOverridden() {
    TestCluster cluster = TestCluster.stable(3).withSpec(hibernated(TestCluster.spec(3)));

    assertThat(ScaleDowns.next(cluster, WHILE)).isEmpty();
    Condition held = condition(cluster, ConditionType.DISRUPTION_BLOCKED);
    assertThat(held.reason()).isEqualTo("DataNotPersisted");
    assertThat(held.message()).contains("namespace test");
    assertThat(cluster.status().problems().toString()).contains("acko.io/allow-data-loss");

    cluster.allowDataLoss("test");
    assertThat(ScaleDowns.next(cluster, WHILE)).hasSize(2);
  }

  @Test
  void terminatingPvcsWithAllReplicasBlockHibernation() {
    assertThat(ScaleDowns.next(withTerminatingPvcs("demo-0-0"), WHILE)).isNotEmpty();

    TestCluster cluster = withTerminatingPvcs("demo-0-0", "demo-0-2");

    assertThat(ScaleDowns.next(cluster, WHILE)).isEmpty();
    Condition held = condition(cluster, ConditionType.DISRUPTION_BLOCKED);
    assertThat(held.reason()).isEqualTo("DataNotPersisted");
    assertThat(held.message()).contains("demo-0-0, demo-0-2, whose PVCs are being deleted");
  }

  private static TestCluster withTerminatingPvcs(String... pods) {
    TestCluster cluster =
        TestCluster.stable(Clusters.persistent(3)).withPvcs().withSpec(hibernated(3));
    for (String pod : pods) {
      cluster.withObject(
          PvcFixtures.terminating(
              cluster.observed().object(ObjectNames.pvc("data", pod)).orElseThrow()));
    }
    return cluster;
  }

  @Test
  void podWithMetadataInItsContainerBlocksHibernation() {
    TestCluster cluster = TestCluster.stable(Clusters.persistent(3)).withSpec(hibernated(3));
    cluster.pod("demo-0-1").mounts(new ObservedPod.Mount("/opt/aerospike/data", "data", ""));

    assertThat(ScaleDowns.next(cluster, WHILE)).isEmpty();
    Condition held = condition(cluster, ConditionType.DISRUPTION_BLOCKED);
    assertThat(held.reason()).isEqualTo("MetadataNotPersisted");
    assertThat(held.message()).contains("demo-0-1", "acko restart").doesNotContain("demo-0-0");

    JsonObject skip = Doc.of("{validationPolicy: {skipWorkDirValidate: true}}");
    cluster.withSpec(ClusterSpec.read(hibernated(3).document().overlaidBy(skip)));
    assertThat(ScaleDowns.next(cluster, WHILE)).hasSize(2);
  }

  @Test
  void resumesAtPreviousSizeBeforeScaling() {
    for (int size : List.of(2, 5)) {
      TestCluster cluster = sleeping(3);

      cluster.withUnappliedSpec(Clusters.persistent(size)).reconcile();

      assertThat(cluster.replicasOf("demo-0")).isEqualTo(3);
      assertThat(minimum(cluster)).contains("3");
      comesBack(cluster);
      WriteStep.SendInfoCommands free =
          (WriteStep.SendInfoCommands) ScaleDowns.next(cluster, WHILE).getFirst();
      assertThat(orders(free)).containsExactly("min-cluster-size=2");
      assertThat(cluster.operatorState().hibernation()).isEmpty();
      cluster.reconcile();
      assertThat(minimum(cluster)).contains("2");
      if (size == 5) {
        assertThat(cluster.replicasOf("demo-0")).as("it grows at once").isEqualTo(4);
      } else {
        assertThat(ScaleDowns.rescale(cluster).replicas()).as("one at a time").isEqualTo(2);
      }
    }
  }

  @Test
  void changeDuringHibernationRollsOutAfterTheResume() {
    TestCluster cluster = sleeping(3);
    ClusterSpec changed = TestCluster.changed(Clusters.persistent(3));
    cluster.withUnappliedSpec(hibernated(changed)).reconcile();
    cluster.withUnappliedSpec(changed).reconcile();
    assertThat(file(cluster)).doesNotContain("proto-fd-max 20000");

    comesBack(cluster);
    assertThat(ScaleDowns.next(cluster, WHILE)).noneMatch(WriteStep::disrupts);
    assertThat(cluster.operatorState().hibernation()).isEmpty();

    assertThat(cluster.reconcile().observed().spec()).isEqualTo(changed);
    assertThat(cluster.status().phaseReason()).contains("Restart of demo-0-2");
  }

  /** Resumes the cluster and creates its three pods. */
  private static TestCluster woken(TestCluster cluster) {
    cluster.withUnappliedSpec(Clusters.persistent(3)).reconcile();
    comesBack(cluster);
    return cluster;
  }

  @Test
  void resumeWaitsForEveryNode() {
    TestCluster cluster = woken(sleeping(3));
    cluster.pod("demo-0-1").server(ServerContainerState.RUNNING);

    assertThat(ScaleDowns.next(cluster, WHILE)).isEmpty();

    Condition held = condition(cluster, ConditionType.DISRUPTION_BLOCKED);
    assertThat(held.reason()).isEqualTo("Resuming");
    assertThat(held.message()).contains("demo-0-1");
    assertThat(cluster.status().phase()).contains(ClusterPhase.SCALING_UP);
  }

  @ParameterizedTest
  @CsvSource({"3, 60, false", "2, 60, true", "3, 300, true"})
  void resumeIsOverdueUnlessAllServersAreLoading(int pods, int minutes, boolean overdue) {
    TestCluster cluster = sleeping(3);
    cluster.withUnappliedSpec(Clusters.persistent(3)).reconcile();
    for (int i = 0; i < pods; i++) {
      cluster
          .addPod("demo-0-" + i, 0, "0")
          .createdAt(cluster.now())
          .server(ServerContainerState.RUNNING);
    }
    cluster.reconcile();

    cluster.later(Duration.ofMinutes(minutes)).reconcile();

    assertThat(cluster.status().problem(Reason.DISRUPTION_OVERDUE).isPresent()).isEqualTo(overdue);
  }

  @ParameterizedTest
  @CsvSource({
    "3, 1, (config): 10000 system file descriptors not enough, false",
    "3, 3, (config): 10000 system file descriptors not enough, false",
    "3, 1, (as): unknown failure, true",
    "3, 3, (as): unknown failure, false",
    "3, 3, (drv_ssd): bad device-id, true",
    "1, 1, (drv_ssd): bad device-id, true",
    "1, 1, (as): unknown failure, true",
    "1, 1, (config): 10000 system file descriptors not enough, false"
  })
  @Tag("full")
  void failedResumeProposesDataLossOnlyWithoutABetterCure(
      int size, int failing, String log, boolean proposed) {
    ClusterSpec spec = size == 1 ? singlePod() : Clusters.persistent(size);
    TestCluster cluster = sleeping(spec);
    cluster.withUnappliedSpec(spec).reconcile();
    for (int i = 0; i < size; i++) {
      cluster.addPod("demo-0-" + i, 0, "ABA").on("worker-" + i);
    }
    for (int i = 0; i < failing; i++) {
      cluster
          .pod("demo-0-" + i)
          .server(ServerContainerState.ENDED)
          .failing(
              PodProblem.terminated(ObjectNames.SERVER_CONTAINER, "Error", 1, "CRITICAL " + log));
    }

    ScaleDowns.next(cluster, WHILE);

    String message = resumeMessage(cluster);
    assertThat(message).contains("fix demo-0-0");
    assertThat(message.contains("allow-data-loss")).as(message).isEqualTo(proposed);

    ScaleDowns.next(cluster.annotate("acko.io/allow-data-loss", "true"), WHILE);

    assertThat(resumeMessage(cluster))
        .as("the command is shown on request")
        .contains("allow-data-loss=test:demo-0-");
  }

  /** Otherwise a late pod would keep the raised min-cluster-size after the resume has ended. */
  @Test
  void overrideStillWaitsForStartingPods() {
    TestCluster cluster = woken(sleeping(3)).allowDataLoss("test");
    cluster.pod("demo-0-1").server(ServerContainerState.ABSENT);

    cluster.reconcile();
    cluster.reconcile();

    assertThat(cluster.operatorState().hibernation()).isPresent();
    assertThat(minimum(cluster)).contains("3");
  }

  @Test
  void offerDoesNotGiveUpAPodThatIsStillLoadingItsRecords() {
    TestCluster cluster = woken(sleeping(3));
    cluster.pod("demo-0-1").down("CrashLoopBackOff").unreachable();
    cluster.pod("demo-0-2").server(ServerContainerState.RUNNING).unreachable();

    cluster.reconcile();
    cluster.reconcile();

    assertThat(cluster.status().toString())
        .contains("without the records of demo-0-1 ", "allow-data-loss=test:demo-0-1@");
  }

  @Test
  void consentWorksAtOnceIfTheOtherServersOnlyWaitForTheFailedPod() {
    TestCluster cluster = woken(sleeping(3));
    cluster.pod("demo-0-1").down("CrashLoopBackOff").unreachable();
    cluster.pod("demo-0-0").waitingForOtherServers();
    cluster.pod("demo-0-2").waitingForOtherServers();
    cluster.reconcile();

    cluster.acceptOffer(resumeMessage(cluster)).reconcile();

    assertThat(cluster.operatorState().hibernation()).isEmpty();
    assertThat(cluster.lastResult().events())
        .filteredOn(event -> event.reason().equals("ResumedWithMissingPod"))
        .singleElement()
        .matches(event -> event.message().startsWith("demo-0-1 "));
    cluster.reconcile();
    assertThat(minimum(cluster)).as("the consent keeps the usual minimum").contains("2");
  }

  @Test
  void consentIsNotOfferedAgainWhileAnotherPodLoadsItsRecords() {
    TestCluster cluster = woken(sleeping(3));
    cluster.pod("demo-0-1").down("CrashLoopBackOff").unreachable();
    cluster.pod("demo-0-2").server(ServerContainerState.RUNNING).unreachable();
    cluster.reconcile();

    cluster.acceptOffer(resumeMessage(cluster)).later(Duration.ofMinutes(1)).reconcile();

    assertThat(resumeMessage(cluster))
        .contains("resumes without demo-0-1 once")
        .doesNotContain("allow-data-loss");

    cluster.pod("demo-0-2").down("CrashLoopBackOff");
    cluster.later(Duration.ofMinutes(1)).reconcile();

    assertThat(resumeMessage(cluster))
        .as("a second failure needs its own consent")
        .contains("allow-data-loss=test:demo-0-1,test:demo-0-2@");
  }

  private static String resumeMessage(TestCluster cluster) {
    return FullText.of(cluster.status().problem(Reason.RESUMING).orElseThrow());
  }

  @Test
  void consentForStoredRecordsDoesNotSkipTheChecksOfAHibernation() {
    TestCluster cluster = withTerminatingPvcs("demo-0-0", "demo-0-2").allowDataLoss("test");

    assertThat(ScaleDowns.next(cluster, WHILE)).isEmpty();
  }

  @Test
  void overrideResumesWithoutFailedPod() {
    TestCluster cluster = woken(sleeping(3));
    cluster.pod("demo-0-1").down("CrashLoopBackOff").unreachable();
    assertThat(ScaleDowns.next(cluster, WHILE)).as("no override").isEmpty();

    cluster.accept(Loss.onlyOn(List.of("demo-0-1")), "test");
    List<WriteStep> steps = ScaleDowns.next(cluster, WHILE);

    assertThat(((WriteStep.SendInfoCommands) steps.getFirst()).nodes())
        .as("commands skip the pod that is down")
        .extracting(AerospikeEndpoint::pod)
        .containsExactly("demo-0-0", "demo-0-2");

    assertThat(cluster.lastResult().events())
        .as("its event")
        .filteredOn(event -> event.message().contains("demo-0-1"))
        .singleElement()
        .satisfies(event -> assertThat(event.message()).contains("is not ready"));
    assertThat(cluster.operatorState().hibernation()).isEmpty();
  }

  @Test
  void hibernatesAgainOnlyWhenStable() {
    TestCluster cluster = woken(sleeping(3));
    cluster.pod("demo-0-1").server(ServerContainerState.RUNNING);

    cluster.withUnappliedSpec(hibernated(3));
    assertThat(ScaleDowns.next(cluster, WHILE)).isEmpty();
    assertThat(condition(cluster, ConditionType.DISRUPTION_BLOCKED).message()).contains("demo-0-1");

    cluster.pod("demo-0-1").server(ServerContainerState.READY).unreachable();
    assertThat(ScaleDowns.next(cluster, WHILE)).as("the state is unknown").isEmpty();

    cluster.joined("BAB");
    assertThat(orders(ScaleDowns.next(cluster, WHILE).getFirst())).contains("min-cluster-size=2");
    assertThat(orders(ScaleDowns.next(cluster, WHILE).getFirst())).contains("min-cluster-size=3");
  }

  /** It could not be sent min-cluster-size and would accept clients alone. */
  @Test
  void podLostJustBeforeStopBlocksHibernation() {
    TestCluster cluster = TestCluster.stable(Clusters.persistent(3)).withSpec(hibernated(3));
    while (cluster.operatorState().hibernation().isEmpty()) {
      cluster.later(Duration.ofSeconds(5)).reconcile();
    }
    cluster.pod("demo-0-1").server(ServerContainerState.RUNNING);

    assertThat(ScaleDowns.next(cluster, WHILE)).isEmpty();

    cluster.pod("demo-0-1").server(ServerContainerState.READY);
    cluster.joined("BAB");
    assertThat(ScaleDowns.next(cluster, WHILE)).hasSize(2);
  }

  @Test
  void completesInterruptedHibernation() {
    TestCluster cluster = TestCluster.stable(twoRacks(false)).withSpec(twoRacks(true));
    assertThat(ScaleDowns.next(cluster, WHILE)).as("one command and two StatefulSets").hasSize(3);
    cluster.replicas("demo-1", 0).without("demo-1-0").without("demo-1-1");
    cluster.pod("demo-2-0").unreachable();

    WriteStep.Scale rescale = (WriteStep.Scale) ScaleDowns.next(cluster, WHILE).getLast();

    assertThat(rescale.target().name()).isEqualTo("demo-2");
    assertThat(rescale.replicas()).isZero();
  }

  @Test
  void completesInterruptedResumeBeforeHibernating() {
    TestCluster cluster = TestCluster.stable(twoRacks(false)).withSpec(twoRacks(true));
    ScaleDowns.next(cluster, WHILE);
    cluster.podNames().forEach(cluster::without);
    cluster.replicas("demo-1", 2).replicas("demo-2", 0);

    cluster.reconcile();

    assertThat(cluster.replicasOf("demo-1")).isEqualTo(2);
    assertThat(cluster.replicasOf("demo-2")).isEqualTo(2);
  }

  @Test
  void clusterCreatedHibernatedHasNoPods() {
    TestCluster cluster = TestCluster.fresh(hibernated(3));
    assertThat(cluster.podNames()).isEmpty();
    cluster.reconcile();
    assertThat(cluster.status().phase()).contains(ClusterPhase.HIBERNATED);

    cluster.withUnappliedSpec(Clusters.persistent(3)).reconcile();

    assertThat(cluster.replicasOf("demo-0")).isEqualTo(3);
  }

  /** Returns a hibernated cluster whose PVCs have cascadeDelete. */
  private static TestCluster sleeping(int size) {
    return sleeping(Clusters.persistent(size));
  }

  private static TestCluster sleeping(ClusterSpec spec) {
    TestCluster cluster = TestCluster.stable(spec).withPvcs();
    cluster.withSpec(hibernated(spec));
    ScaleDowns.next(cluster, WHILE);
    cluster.replicas("demo-0", 0);
    cluster.podNames().forEach(cluster::without);
    ScaleDowns.next(cluster, WHILE);
    assertThat(claims(cluster)).isEqualTo(spec.size());
    return cluster;
  }

  private static ClusterSpec singlePod() {
    JsonObject spec = Clusters.persistent(1).document();
    JsonObject config = spec.map("aerospikeConfig");
    JsonObject namespace =
        config.list("namespaces").maps().getFirst().with("replication-factor", JsonValue.of(1));
    return ClusterSpec.read(
        spec.with("aerospikeConfig", config.with("namespaces", JsonArray.of(namespace))));
  }

  private static void comesBack(TestCluster cluster) {
    for (int i = 0; i < 3; i++) {
      cluster.addPod("demo-0-" + i, 0, "ABA");
    }
    cluster.joined("ABA");
  }

  private static long claims(TestCluster cluster) {
    return cluster.observed().objects().keySet().stream()
        .filter(ref -> ref.kind() == ObjectKind.PERSISTENT_VOLUME_CLAIM)
        .count();
  }

  private static String file(TestCluster cluster) {
    return cluster.observed().objects().values().stream()
        .filter(object -> object.ref().kind() == ObjectKind.CONFIG_MAP)
        .flatMap(object -> object.body().map("data").text("aerospike.conf").stream())
        .findFirst()
        .orElseThrow();
  }

  private static List<String> orders(WriteStep step) {
    List<String> orders = new ArrayList<>();
    ((WriteStep.SendInfoCommands) step)
        .commands()
        .forEach(order -> orders.add(order.command().text().replaceFirst(".*;", "")));
    return orders;
  }

  private static Condition condition(TestCluster cluster, ConditionType type) {
    return cluster.status().condition(type).orElseThrow();
  }

  private static ClusterSpec hibernated(int size) {
    return hibernated(Clusters.persistent(size));
  }

  private static ClusterSpec twoRacks(boolean hibernated) {
    JsonObject first = JsonObject.build().put("id", 1).build();
    JsonObject second = JsonObject.build().put("id", 2).build();
    JsonObject racks =
        JsonObject.build().put("racks", JsonArray.of(List.of(first, second))).build();
    ClusterSpec spec =
        ClusterSpec.read(Clusters.persistent(4).document().with("rackConfig", racks));
    return hibernated ? hibernated(spec) : spec;
  }

  private static ClusterSpec hibernated(ClusterSpec spec) {
    JsonObject desired = JsonObject.build().put("hibernated", true).build();
    return ClusterSpec.read(spec.document().with("lifecycle", desired));
  }

  private static Optional<String> minimum(TestCluster cluster) {
    return cluster.observed().configMapEntry(0, StartupFiles.MIN_CLUSTER_SIZE);
  }
}
