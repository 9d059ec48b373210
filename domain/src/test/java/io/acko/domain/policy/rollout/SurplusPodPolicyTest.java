package io.acko.domain.policy.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Doc;
import io.acko.domain.PvcFixtures;
import io.acko.domain.TestCluster;
import io.acko.domain.disruption.checks.DisruptionGuard;
import io.acko.domain.disruption.checks.SafetyResult;
import io.acko.domain.disruption.facts.DisruptionRequest;
import io.acko.domain.failure.Failure;
import io.acko.domain.failure.FailureReason;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedObject;
import io.acko.domain.observation.PodAdmission;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.observation.SuccessorFacts;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.state.topology.RackTopology;
import io.acko.domain.status.Disruption;
import io.acko.domain.status.DisruptionType;
import io.acko.domain.status.PersistedOperatorState;
import io.acko.domain.status.RestartReason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SurplusPodPolicyTest {

  /** Returns a cluster whose StatefulSet was scaled up manually by a node that has not joined. */
  private static TestCluster withExtraNode(int size, int records) {
    TestCluster cluster = TestCluster.stable(size).replicas("demo-0", size + 1);
    cluster.addPod("demo-0-" + size, 0, "0");
    refuse(cluster, "demo-0-" + size, records);
    return cluster;
  }

  private static void refuse(TestCluster cluster, String refused, int records) {
    // The request counts the refused node too.
    for (String pod : cluster.podNames()) {
      cluster.pod(pod).responses().set("cluster-stable", "ERROR:7:cluster not specified size");
    }
    cluster
        .pod(refused)
        .joining()
        .responses()
        .set("partition-generation", "-1")
        .set("statistics/cluster_size", "0")
        .set("statistics/cluster_is_member", "false")
        .set("namespace/test/master_objects", "0")
        .set("namespace/test/objects", String.valueOf(records));
  }

  /** Returns the replica count of the first scale-down within a minute, if there is one. */
  private static List<Integer> scaledTo(TestCluster cluster) {
    List<Integer> counts = new ArrayList<>();
    for (int i = 0; i < 12 && counts.isEmpty(); i++) {
      for (WriteStep step : cluster.later(Duration.ofSeconds(5)).reconcile().plan().steps()) {
        if (step instanceof WriteStep.Scale scale) {
          counts.add(scale.replicas());
        }
      }
    }
    return counts;
  }

  /** Returns a cluster with a pending change, whose scale-up by Pending pods was reverted. */
  private static TestCluster withPendingSurplus(int size, int surplus) {
    TestCluster cluster = TestCluster.stable(size);
    cluster.reconcile();
    cluster.withSpec(TestCluster.changed(cluster.spec())).replicas("demo-0", size + surplus);
    for (int i = size; i < size + surplus; i++) {
      cluster.addPod("demo-0-" + i, 0, "0").server(ServerContainerState.ABSENT).unreachable();
    }
    return cluster;
  }

  @Test
  @Tag("B181")
  void removesPendingSurplusPodBeforeRollingRestart() {
    assertThat(scaledTo(withPendingSurplus(3, 1))).containsExactly(3);
  }

  @Test
  void pendingSurplusPodsDoNotBlockEachOthersRemoval() {
    TestCluster cluster = withPendingSurplus(3, 2);
    assertThat(scaledTo(cluster)).containsExactly(4);
    assertThat(scaledTo(cluster.replicas("demo-0", 4).without("demo-0-4"))).containsExactly(3);
  }

  @Test
  void singleNodeWithPendingSurplusPodsIsStable() {
    assertThat(stability(withPendingSurplus(1, 2))).isInstanceOf(SafetyResult.Safe.class);
  }

  @Test
  void removesFormerMemberThatIsPendingOnlyWithoutPersistentData() {
    assertThat(scaledTo(withPendingMember(TestCluster.spec(4).document()))).containsExactly(3);
    JsonObject storage =
        Doc.of(
            "{volumes: [{name: data, source: {hostPath: {path: /data}}, aerospike: {path: /opt/aerospike/data}}]}");
    assertThat(scaledTo(withPendingMember(TestCluster.spec(4).document().with("storage", storage))))
        .isEmpty();
  }

  @Test
  void keepsPendingPodsWhosePredecessorsMayHaveReceivedPartitions() {
    TestCluster cluster = withRevertedScaleUp("ABC", Duration.ofMinutes(2), pvc -> pvc);
    assertThat(scaledTo(cluster)).isEmpty();
    assertThat(cluster.status().problems().toString()).contains("demo-0-4", "maxIgnorablePods");
  }

  @Test
  void removedPodCountsTowardsMaxIgnorablePods() {
    TestCluster cluster = withRevertedScaleUp("ABC", Duration.ofMinutes(2), pvc -> pvc);
    for (int limit = 0; limit < 2; limit++) {
      assertThat(scaledTo(ignoring(cluster, limit))).isEmpty();
      assertThat(cluster.status().problems().toString())
          .contains("spec.rackConfig.maxIgnorablePods: 2");
    }
    assertThat(scaledTo(ignoring(cluster, 2))).containsExactly(4);
  }

  @Test
  void maxIgnorablePodsDoesNotExcludeATerminatingPod() {
    TestCluster cluster =
        ignoring(withRevertedScaleUp("ABC", Duration.ofMinutes(2), pvc -> pvc), 2);

    cluster.pod("demo-0-3").terminating();

    assertThat(scaledTo(cluster)).isEmpty();
  }

  @Test
  void keepsPendingPodWhileAnotherPodIsJoining() {
    TestCluster cluster =
        ignoring(withRevertedScaleUp("ABC", Duration.ofMinutes(2), pvc -> pvc), 2);

    cluster.pod("demo-0-1").joining();
    assertThat(scaledTo(cluster)).isEmpty();

    cluster.pod("demo-0-1").server(ServerContainerState.READY);
    assertThat(scaledTo(cluster)).containsExactly(4);
  }

  private static TestCluster ignoring(TestCluster cluster, int pods) {
    JsonObject racks = JsonObject.EMPTY.with("maxIgnorablePods", JsonValue.of(pods));
    return cluster.withUnappliedSpec(
        ClusterSpec.read(cluster.spec().document().with("rackConfig", racks)));
  }

  @Test
  void doesNotReplaceOutdatedSurplusPodWhoseRemovalWaits() {
    TestCluster cluster = TestCluster.stable(3);
    cluster.reconcile();
    cluster.replicas("demo-0", 4);
    cluster.addPod("demo-0-3", 0, "0").server(ServerContainerState.ABSENT).unreachable();
    cluster.withSpec(TestCluster.changed(cluster.spec())).replicas("demo-0", 4);
    cluster.pod("demo-0-1").responses().set("statistics/migrate_partitions_remaining", "5");
    for (int i = 0; i < 12; i++) {
      assertThat(cluster.later(Duration.ofSeconds(5)).reconcile().plan().steps())
          .noneMatch(step -> step.target().name().equals("demo-0-3"));
    }
  }

  @Test
  void replacesOutdatedSurplusPodThatKeepsAnOrderedStatefulSetFromShrinking() {
    JsonObject ordered = Doc.of("{podSpec: {podManagementPolicy: OrderedReady}}");
    ClusterSpec four = ClusterSpec.read(TestCluster.spec(4).document().overlaidBy(ordered));
    TestCluster cluster = TestCluster.stable(four);
    cluster.reconcile();
    cluster.without("demo-0-2").joined("ABC");
    cluster.addPod("demo-0-2", 0, "0").server(ServerContainerState.ABSENT).unreachable();
    cluster.reconcile();
    ClusterSpec two = ClusterSpec.read(four.document().with("size", JsonValue.of(2)));
    cluster.withSpec(TestCluster.changed(two)).replicas("demo-0", 3);
    Disruption removal =
        new Disruption(
            new DisruptionType.ScaleDown("demo-0", 4, new TreeMap<>()),
            cluster.safety().uids(List.of("demo-0-3")),
            /* wasReady= */ true,
            "ABC",
            cluster.now());
    cluster.operatorState(cluster.operatorState().withJournal(one -> one.withRecorded(removal)));
    List<String> targets = new ArrayList<>();
    for (int i = 0; i < 12; i++) {
      cluster.later(Duration.ofSeconds(5)).reconcile().plan().steps().stream()
          .filter(WriteStep.Delete.class::isInstance)
          .forEach(step -> targets.add(step.target().name()));
    }
    assertThat(targets).contains("demo-0-2");
  }

  @Test
  @Tag("B181")
  void removesPendingPodsWhosePvcsWereNeverUsed() {
    Duration later = Duration.ofMinutes(2);
    assertThat(scaledTo(withRevertedScaleUp(TestCluster.KEY, later, pvc -> pvc)))
        .as("no node has joined")
        .containsExactly(4);
    assertThat(scaledTo(withRevertedScaleUp("ABC", Duration.ofSeconds(1), pvc -> pvc)))
        .as("the first pods of their PVCs")
        .containsExactly(4);
    assertThat(scaledTo(withRevertedScaleUp("ABC", later, PvcFixtures::unbound)))
        .as("no volumes")
        .containsExactly(4);
  }

  /** Returns three nodes with this key, and two Pending pods created some time after their PVCs. */
  private static TestCluster withRevertedScaleUp(
      String key, Duration afterPvcs, UnaryOperator<ObservedObject> change) {
    JsonObject spec =
        TestCluster.spec(3).document().with("storage", PvcFixtures.storage("1Gi", false));
    TestCluster cluster = TestCluster.stable(ClusterSpec.read(spec)).withPvcs();
    cluster.reconcile();
    cluster.replicas("demo-0", 5).joined(key);
    ObservedObject set = RackTopology.of(cluster.observed()).statefulSets().getFirst().object();
    JsonValue now = JsonValue.of(cluster.now().toString());
    for (String pod : List.of("demo-0-3", "demo-0-4")) {
      ObservedObject pvc = PvcFixtures.of(set, pod).getFirst();
      JsonObject metadata = pvc.body().map("metadata").with("creationTimestamp", now);
      cluster
          .withObject(
              change.apply(PvcFixtures.withBody(pvc, pvc.body().with("metadata", metadata))))
          .addPod(pod, 0, "0")
          .createdAt(cluster.now().plus(afterPvcs))
          .server(ServerContainerState.ABSENT)
          .unreachable();
    }
    return cluster.later(afterPvcs);
  }

  private static TestCluster withPendingMember(JsonObject spec) {
    TestCluster cluster = TestCluster.stable(ClusterSpec.read(spec));
    cluster.reconcile();
    cluster.withSpec(ClusterSpec.read(spec.with("size", JsonValue.of(3))));
    cluster
        .without("demo-0-3")
        .joined("ABC")
        .addPod("demo-0-3", 0, "0")
        .server(ServerContainerState.ABSENT)
        .unreachable();
    return cluster;
  }

  @ParameterizedTest(name = "successor refused: {0}")
  @ValueSource(booleans = {true, false})
  void scaleDownGoesBeforeARestartThatWaitsForItsSuccessor(boolean refused) {
    TestCluster cluster = TestCluster.stable(4);
    cluster.reconcile();
    cluster.withSpec(TestCluster.changed(TestCluster.spec(3))).replicas("demo-0", 4);
    cluster.podNames().forEach(pod -> cluster.pod(pod).on(pod));
    cluster.withKubernetesNodes(Set.copyOf(cluster.podNames()), Map.of());
    cluster.reconcile();
    PodAdmission admission =
        refused
            ? new PodAdmission.Refused(new Failure.Rejected(FailureReason.WEBHOOK_DENIED, "no"))
            : new PodAdmission.Admitted();
    ObservedCluster observed = cluster.observed();
    SuccessorFacts facts =
        new SuccessorFacts(new TreeMap<>(Map.of("demo-0-2", admission)), observed.unwatched());

    PolicyResult result =
        new SurplusPodPolicy()
            .evaluate(new ReconcileContext(observed.withSuccessors(facts), cluster.now()));

    assertThat(result instanceof PolicyResult.Wait).isEqualTo(refused);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{podSpec: {multiPodPerHost: true, nodeSelector: {pool: large}}} | true",
        "{} | false"
      })
  void aPendingSurplusPodBehindAServingOneGetsANewPodSpec(String edit, boolean isReplaced) {
    TestCluster cluster = TestCluster.stable(4).without("demo-0-2");
    cluster.operatorState(PersistedOperatorState.EMPTY).replicas("demo-0", 4);
    cluster.addPod("demo-0-2", 0, "0").server(ServerContainerState.ABSENT).unreachable();
    JsonObject smaller = TestCluster.changed(TestCluster.spec(2)).document();
    cluster.withSpec(ClusterSpec.read(smaller.overlaidBy(Doc.of(edit)))).replicas("demo-0", 4);
    cluster.joined("ABC").withHistoryUpdated();

    assertThat(RollingRestartPlan.of(cluster.safety()).nextRepair().isPresent())
        .isEqualTo(isReplaced);
  }

  @Test
  void removesEmptyNinthNode() {
    assertThat(scaledTo(withExtraNode(8, 0))).containsExactly(8);
  }

  @Test
  void removesNinthNodeBeforeReplicationFactorChanges() {
    TestCluster cluster =
        withExtraNode(8, 0)
            .withUnappliedSpec(TestCluster.withReplicationFactor(TestCluster.spec(8), 3));
    assertThat(scaledTo(cluster)).containsExactly(8);
  }

  /** A disruption completes only when the cluster is stable, and the removal waits for that. */
  @Test
  void emptyNinthNodeDoesNotPreventStability() {
    assertThat(stability(withExtraNode(8, 0))).isInstanceOf(SafetyResult.Safe.class);
    assertThat(stability(withExtraNode(8, 1))).isInstanceOf(SafetyResult.Unsafe.class);
    assertThat(stability(withExtraNode(7, 0))).isInstanceOf(SafetyResult.Unsafe.class);
  }

  private static SafetyResult stability(TestCluster cluster) {
    return DisruptionGuard.checkStable(cluster.safety());
  }

  @Test
  void keepsNinthNodeWithRecords() {
    assertThat(scaledTo(withExtraNode(8, 1))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void removesSurplusMemberThatKeepsADesiredPodOut(int records) {
    TestCluster cluster = TestCluster.stable(8).replicas("demo-0", 9);
    cluster.addPod("demo-0-8", 0, TestCluster.KEY);
    cluster.reporting("statistics/cluster_size", "8");
    cluster.reporting("namespace/test/ns_cluster_size", "8");
    refuse(cluster, "demo-0-2", records);

    assertThat(
            DisruptionGuard.check(
                cluster.safety(),
                DisruptionRequest.restart(List.of("demo-0-3"), RestartReason.MANUAL_RESTART)))
        .isInstanceOf(SafetyResult.Unsafe.class);
    assertThat(scaledTo(cluster)).containsExactly(8);
  }

  @Test
  void keepsNodeThatCanStillJoin() {
    assertThat(scaledTo(withExtraNode(7, 0))).isEmpty();
  }

  @Test
  void keepsNinthNodeDuringMigrations() {
    TestCluster cluster = withExtraNode(8, 0);
    cluster.pod("demo-0-1").responses().set("statistics/migrate_partitions_remaining", "5");
    assertThat(scaledTo(cluster)).isEmpty();
  }
}
