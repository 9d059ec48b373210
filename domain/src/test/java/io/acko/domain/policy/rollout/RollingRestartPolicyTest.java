package io.acko.domain.policy.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.Doc;
import io.acko.domain.TestCluster;
import io.acko.domain.disruption.facts.DataLossOverride.Loss;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.plan.ClusterEvent;
import io.acko.domain.plan.ReconcileDecision;
import io.acko.domain.plan.ReconcilePlan;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ScaleDowns;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.Condition;
import io.acko.domain.status.Condition.Status;
import io.acko.domain.status.ConditionType;
import io.acko.domain.status.Disruption;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class RollingRestartPolicyTest {
  private static final Duration SOON = Duration.ofSeconds(6);

  /** Returns a stable cluster with an observed configuration change. */
  private static TestCluster changed(int size) {
    TestCluster cluster = TestCluster.stable(size);
    return cluster.withSpec(TestCluster.changed(cluster.spec()));
  }

  /** Returns the pods that a plan disrupts. */
  private static List<String> taken(ReconcilePlan plan) {
    return plan.steps().stream()
        .filter(WriteStep::disrupts)
        .map(step -> step.target().name())
        .toList();
  }

  /** Reconciles until pods are disrupted or the time is up. */
  private static List<String> takenWithin(TestCluster cluster, Duration longest) {
    Duration step = longest.dividedBy(40).plusSeconds(1);
    Duration gone = Duration.ZERO;
    while (gone.compareTo(longest) < 0) {
      List<String> taken = taken(cluster.reconcile().plan());
      if (!taken.isEmpty()) {
        return taken;
      }
      cluster.later(step);
      gone = gone.plus(step);
    }
    return List.of();
  }

  private static Status truth(TestCluster cluster, ConditionType type) {
    return cluster.status().condition(type).map(Condition::status).orElse(Status.UNKNOWN);
  }

  @Test
  void surplusPodThatNeverBecomesReadyIsRestartedBeforeThePodsThatWaitForIt() {
    TestCluster cluster = TestCluster.stable(3).withSpec(TestCluster.changed(TestCluster.spec(2)));
    cluster.pod("demo-0-2").joining();

    assertThat(ScaleDowns.next(cluster, Duration.ofMinutes(2)))
        .filteredOn(WriteStep.RestartPod.class::isInstance)
        .extracting(step -> step.target().name())
        .containsExactly("demo-0-2");
  }

  @Test
  void stopsAtUnreadySidecarAndRestartsThatPodFirstAfterNextChange() {
    TestCluster cluster = changed(3);
    String updated = cluster.podNames().getFirst();
    cluster.addPod(updated, 0, TestCluster.KEY).withUnreadySidecar();
    cluster.joined("B0B");

    assertThat(takenWithin(cluster, Duration.ofMinutes(5))).isEmpty();
    assertThat(
            cluster
                .status()
                .trueCondition(ConditionType.DISRUPTION_BLOCKED)
                .orElseThrow()
                .message())
        .contains(updated, "fix or remove the container");

    cluster.withSpec(
        ClusterSpec.read(
            cluster.spec().document().with("image", JsonValue.of("aerospike:ce-8.1.2.9"))));
    assertThat(takenWithin(cluster, Duration.ofMinutes(1))).containsExactly(updated);
  }

  @Test
  void unreadySidecarsOfOutdatedPodsDoNotBlockTheirFix() {
    TestCluster cluster = changed(3);
    cluster.podNames().forEach(name -> cluster.pod(name).withUnreadySidecar());

    assertThat(takenWithin(cluster, Duration.ofMinutes(1))).hasSize(1);
  }

  @Test
  void doesNothingWhenUpToDate() {
    TestCluster cluster = TestCluster.stable(3);
    assertThat(new RollingRestartPolicy().evaluate(cluster.context()))
        .isInstanceOf(PolicyResult.InSync.class);
    assertThat(takenWithin(cluster, Duration.ofMinutes(5))).isEmpty();
  }

  @Test
  void recordsDisruptionAndStartsAfterConfirmation() {
    TestCluster cluster = changed(3);
    ReconcileDecision first = cluster.reconcile();
    assertThat(first.plan().steps()).isEmpty();
    Disruption announced = cluster.operatorState().journal().current().orElseThrow();
    assertThat(announced.pods()).containsOnlyKeys("demo-0-2");
    assertThat(announced.clusterKey()).isEqualTo(TestCluster.KEY);

    cluster.later(Duration.ofSeconds(4));
    assertThat(taken(cluster.reconcile().plan())).as("too soon").isEmpty();
    assertThat(cluster.operatorState().journal().current()).contains(announced);

    cluster.later(Duration.ofSeconds(2));
    assertThat(taken(cluster.reconcile().plan())).containsExactly("demo-0-2");
    assertThat(cluster.operatorState().journal().current()).contains(announced);
  }

  @Test
  void clusterChangeRestartsConfirmationDelay() {
    TestCluster cluster = changed(3);
    cluster.reconcile();
    cluster.later(Duration.ofSeconds(1)).reconcile();
    cluster.joined("5EEE").later(SOON);
    assertThat(taken(cluster.reconcile().plan())).isEmpty();
    assertThat(cluster.operatorState().journal().current().orElseThrow().clusterKey())
        .isEqualTo("5EEE");
    cluster.later(SOON);
    assertThat(taken(cluster.reconcile().plan())).containsExactly("demo-0-2");
  }

  @Test
  void cancelsDisruptionThatIsNoLongerNeeded() {
    TestCluster cluster = changed(3);
    ClusterSpec before = Clusters.spec(3);
    cluster.reconcile();
    assertThat(cluster.operatorState().journal().current()).isPresent();
    cluster.withSpec(before);
    assertThat(takenWithin(cluster, Duration.ofSeconds(2))).isEmpty();
    assertThat(cluster.operatorState().journal().current()).isEmpty();
    assertThat(takenWithin(cluster, Duration.ofMinutes(1))).isEmpty();
  }

  @Test
  void restartsPodsSequentiallyUnderNewKeys() {
    TestCluster cluster = changed(3);
    List<String> order = new ArrayList<>();
    for (String key : List.of("A1", "A2", "A3")) {
      List<String> taken = takenWithin(cluster, Duration.ofMinutes(1));
      assertThat(taken).hasSize(1);
      order.addAll(taken);
      assertThat(comesBack(cluster, taken.getFirst(), key)).as("others meanwhile").isEmpty();
    }
    assertThat(order).containsExactly("demo-0-2", "demo-0-1", "demo-0-0");
    cluster.later(SOON).reconcile();
    assertThat(cluster.operatorState().journal().current()).isEmpty();
    assertThat(cluster.operatorState().disruption().lostNodes()).isEmpty();
    assertThat(cluster.status().phase()).contains(ClusterPhase.COMPLETED);
    assertThat(cluster.status().pods().get("demo-0-0").lastRestart()).isPresent();
  }

  /** Simulates a pod's restart and returns the pods that are disrupted meanwhile. */
  private static List<String> comesBack(TestCluster cluster, String pod, String key) {
    List<String> others = new ArrayList<>();
    cluster.pod(pod).terminating();
    others.addAll(takenWithin(cluster, Duration.ofSeconds(20)));
    cluster.without(pod);
    others.addAll(takenWithin(cluster, Duration.ofSeconds(20)));
    cluster.addPod(pod, 0, "0").server(ServerContainerState.ABSENT);
    others.addAll(takenWithin(cluster, Duration.ofSeconds(20)));
    // The pod is ready, but the other nodes still report the old key.
    cluster.pod(pod).server(ServerContainerState.READY);
    cluster.pod(pod).responses().set("statistics/cluster_key", TestCluster.KEY);
    others.addAll(takenWithin(cluster, Duration.ofSeconds(20)));
    cluster.joined(key);
    cluster.pod("demo-0-0").responses().set("statistics/migrate_partitions_remaining", "90");
    others.addAll(takenWithin(cluster, Duration.ofSeconds(20)));
    cluster.joined(key);
    return others;
  }

  private static ClusterSpec watched(ClusterSpec spec) {
    JsonObject lifecycle = JsonObject.build().put("canary", true).build();
    return ClusterSpec.read(spec.document().with("lifecycle", lifecycle));
  }

  /** Returns a cluster whose canary pod has been restarted. */
  private static TestCluster withCanary() {
    TestCluster cluster = TestCluster.stable(watched(TestCluster.spec(3)));
    cluster.later(SOON).reconcile();
    assertThat(cluster.status().phase()).contains(ClusterPhase.COMPLETED);
    cluster.withSpec(TestCluster.changed(cluster.spec()));
    assertThat(takenWithin(cluster, Duration.ofMinutes(1))).containsExactly("demo-0-2");
    assertThat(comesBack(cluster, "demo-0-2", "A1")).isEmpty();
    return cluster;
  }

  /** Returns the approval value from the status message. */
  private static String word(TestCluster cluster) {
    String message =
        cluster.status().condition(ConditionType.DISRUPTION_BLOCKED).orElseThrow().message();
    return message.substring(message.lastIndexOf('=') + 1);
  }

  @Test
  void canaryPausesRolloutUntilApproved() {
    TestCluster cluster = withCanary();
    assertThat(takenWithin(cluster, Duration.ofDays(2))).isEmpty();
    Condition held = cluster.status().condition(ConditionType.DISRUPTION_BLOCKED).orElseThrow();
    assertThat(held.status()).isEqualTo(Status.TRUE);
    assertThat(held.reason()).isEqualTo("AwaitingCanaryApproval");
    assertThat(held.message())
        .contains("demo-0-2 runs the new revision")
        .contains("drained meanwhile also returns with the new revision")
        .contains("acko.io/approve-canary=");

    cluster.annotate("acko.io/approve-canary", "0123456789abcdef");
    assertThat(takenWithin(cluster, Duration.ofHours(1)))
        .as("approval of a different rollout")
        .isEmpty();
    cluster.annotate("acko.io/approve-canary", word(cluster));
    assertThat(takenWithin(cluster, Duration.ofMinutes(1))).containsExactly("demo-0-1");
    assertThat(comesBack(cluster, "demo-0-1", "A2")).isEmpty();
    assertThat(takenWithin(cluster, Duration.ofMinutes(1))).containsExactly("demo-0-0");
  }

  @Test
  @Tag("full")
  void revertingCanaryNeedsNoApproval() {
    TestCluster cluster = withCanary();
    assertThat(takenWithin(cluster, Duration.ofHours(1))).isEmpty();
    cluster.withSpec(watched(TestCluster.spec(3)));
    assertThat(takenWithin(cluster, Duration.ofMinutes(1))).containsExactly("demo-0-2");
    assertThat(comesBack(cluster, "demo-0-2", "A3")).isEmpty();
    cluster.later(SOON).reconcile();
    assertThat(cluster.status().phase()).contains(ClusterPhase.COMPLETED);
  }

  @Test
  @Tag("full")
  void approvalDoesNotCoverNextRollout() {
    TestCluster cluster = withCanary();
    takenWithin(cluster, Duration.ofMinutes(10));
    cluster.annotate("acko.io/approve-canary", word(cluster));
    for (String pod : List.of("demo-0-1", "demo-0-0")) {
      assertThat(takenWithin(cluster, Duration.ofMinutes(1))).containsExactly(pod);
      assertThat(comesBack(cluster, pod, "B" + pod.charAt(7))).isEmpty();
    }
    cluster.later(SOON).reconcile();
    assertThat(cluster.status().phase()).contains(ClusterPhase.COMPLETED);

    cluster.withSpec(
        ClusterSpec.read(
            cluster.spec().document().with("image", JsonValue.of("aerospike:ce-8.1.2.0"))));
    assertThat(takenWithin(cluster, Duration.ofMinutes(1))).containsExactly("demo-0-2");
    assertThat(comesBack(cluster, "demo-0-2", "C2")).isEmpty();
    assertThat(takenWithin(cluster, Duration.ofHours(1))).isEmpty();
  }

  @Test
  void badChangeStopsAtFirstPodWithReason() {
    TestCluster cluster = changed(3);
    assertThat(takenWithin(cluster, Duration.ofMinutes(1))).containsExactly("demo-0-2");
    cluster.addPod("demo-0-2", 0, "0").down("CrashLoopBackOff: back-off 10s, exit code 1");
    assertThat(takenWithin(cluster, Duration.ofMinutes(10))).isEmpty();
    assertThat(truth(cluster, ConditionType.DISRUPTION_BLOCKED)).isEqualTo(Status.TRUE);
    assertThat(cluster.status().condition(ConditionType.DISRUPTION_BLOCKED).orElseThrow())
        .satisfies(
            held -> {
              assertThat(held.reason()).isEqualTo("RestartFailed");
              assertThat(held.message()).contains("demo-0-2", "CrashLoopBackOff");
            });
    assertThat(cluster.status().phase()).contains(ClusterPhase.ROLLING_RESTART);
    assertThat(cluster.status().phaseReason()).contains("CrashLoopBackOff");
  }

  @Test
  void recoversWhenBadChangeIsReverted() {
    TestCluster cluster = changed(3);
    assertThat(takenWithin(cluster, Duration.ofMinutes(1))).containsExactly("demo-0-2");
    cluster.addPod("demo-0-2", 0, "0").down("CrashLoopBackOff");
    cluster.joined("5EEE");
    assertThat(takenWithin(cluster, Duration.ofMinutes(2))).isEmpty();

    cluster.withSpec(Clusters.spec(3));
    WriteStep removed = firstStep(cluster);
    assertThat(removed.target().name()).isEqualTo("demo-0-2");
    cluster.addPod("demo-0-2", 0, "0");
    cluster.joined("A1");
    assertThat(takenWithin(cluster, Duration.ofMinutes(2))).as("the others never left").isEmpty();
    assertThat(cluster.status().phase()).contains(ClusterPhase.COMPLETED);
  }

  /** The change puts the first pod into its own cluster, where it is still ready. */
  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  @Tag("full")
  void recoversWhenIsolatingChangeIsReverted(int size) {
    TestCluster cluster = changed(size);
    String last = "demo-0-" + (size - 1);
    assertThat(takenWithin(cluster, Duration.ofMinutes(1))).containsExactly(last);
    astray(cluster, last);
    assertThat(takenWithin(cluster, Duration.ofHours(1))).as("the others stay").isEmpty();

    cluster.withSpec(Clusters.spec(size));
    assertThat(takenWithin(cluster, Duration.ofMinutes(1))).containsExactly(last);
    cluster.addPod(last, 0, "0");
    cluster.joined("A1");
    assertThat(takenWithin(cluster, Duration.ofMinutes(5))).isEmpty();
    assertThat(cluster.status().phase()).contains(ClusterPhase.COMPLETED);
  }

  @Test
  void isolatedNodeWithDataRequiresOverride() {
    TestCluster cluster = changed(3);
    assertThat(takenWithin(cluster, Duration.ofMinutes(1))).containsExactly("demo-0-2");
    astray(cluster, "demo-0-2");
    cluster.pod("demo-0-2").responses().set("namespace/test/master_objects", "13");

    cluster.withSpec(Clusters.spec(3));

    assertThat(takenWithin(cluster, Duration.ofMinutes(5))).isEmpty();
    assertThat(cluster.status().problems().toString())
        .contains("demo-0-2 formed a separate cluster");
    cluster.accept(Loss.onlyOn(List.of("demo-0-2")), "test");
    assertThat(takenWithin(cluster, Duration.ofMinutes(1))).containsExactly("demo-0-2");
  }

  @ParameterizedTest
  @CsvSource({"2, demo-1-0, demo-0-6", "2, demo-1-0 demo-0-6, demo-1-0", "1, demo-1-0, demo-1-0"})
  void surplusPodRestartsFirstOnlyToGiveANewNamespaceItsSecondReplica(
      int factor, String podsWithNamespace, String first) {
    ClusterSpec moved =
        with(
            2,
"""
{rackConfig: {racks: [{id: 1}]}, aerospikeConfig: {namespaces: [
  {name: test, replication-factor: 2, storage-engine: {type: memory, data-size: 1G}},
  {name: more, replication-factor: %d, storage-engine: {type: memory, data-size: 1G}}]}}
"""
                .formatted(factor));
    TestCluster cluster = TestCluster.stable(7).withSpec(moved);
    cluster.addPod("demo-1-0", 1, TestCluster.KEY);
    cluster.withSpec(TestCluster.changed(moved));
    for (String pod : podsWithNamespace.split(" ", -1)) {
      cluster.pod(pod).responses().set("namespaces", "test;more");
    }

    assertThat(RollingRestartPlan.of(cluster.safety()).next())
        .map(ObservedPod::name)
        .containsExactly(first);
  }

  private static void astray(TestCluster cluster, String pod) {
    cluster.addPod(pod, 0, "0").server(ServerContainerState.RUNNING);
    cluster.joined("5EEE");
    cluster.pod(pod).server(ServerContainerState.READY);
    for (String name : cluster.podNames()) {
      cluster.pod(name).responses().set("cluster-stable", "ERROR:7:cluster not specified size");
    }
    cluster
        .pod(pod)
        .responses()
        .set("namespace/test/master_objects", "0")
        .set("statistics/cluster_key", "A10E")
        .set("statistics/cluster_size", "1");
  }

  @Test
  void waitsUntilNodesHaveNewReplicationFactor() {
    TestCluster cluster = TestCluster.stable(3);
    cluster.withSpec(TestCluster.withReplicationFactor(cluster.spec(), 3));
    assertThat(takenWithin(cluster, Duration.ofMinutes(10))).isEmpty();
    assertThat(cluster.status().phaseReason()).contains("replication factor 3");
    threeCopies(cluster);
    assertThat(takenWithin(cluster, Duration.ofMinutes(1))).containsExactly("demo-0-2");
  }

  private static WriteStep firstStep(TestCluster cluster) {
    for (int i = 0; i < 20; i++) {
      List<WriteStep> steps =
          cluster.reconcile().plan().steps().stream()
              .filter(one -> !(one instanceof WriteStep.Apply))
              .toList();
      if (!steps.isEmpty()) {
        return steps.getFirst();
      }
      cluster.later(Duration.ofSeconds(1));
    }
    throw new AssertionError("no step: " + cluster.status().phaseReason());
  }

  @Test
  void deletesDeadPodAndEvictsRunningOne() {
    TestCluster down = TestCluster.stable(3);
    down.pod("demo-0-1").down("CrashLoopBackOff");
    down.joined("5EEE").withSpec(TestCluster.changed(down.spec()));
    assertThat(firstStep(down)).isInstanceOf(WriteStep.Delete.class);

    TestCluster running = TestCluster.stable(3);
    running.pod("demo-0-1").server(ServerContainerState.RUNNING);
    running.joined("5EEE").withSpec(TestCluster.changed(running.spec()));
    assertThat(firstStep(running)).isInstanceOf(WriteStep.RestartPod.class);
  }

  /** With maxUnavailable 1, the only pod could never be evicted while unready. */
  @Test
  void deletesOnlyPodWithOverride() {
    TestCluster cluster = TestCluster.stable(1);
    cluster.pod("demo-0-0").server(ServerContainerState.RUNNING);
    cluster.withSpec(TestCluster.changed(cluster.spec()));
    assertThat(takenWithin(cluster, Duration.ofMinutes(10))).isEmpty();
    cluster.allowDataLoss("test");
    assertThat(firstStep(cluster)).isInstanceOf(WriteStep.Delete.class);
  }

  @Test
  void repairsUnhealthyPodsFirst() {
    TestCluster cluster = TestCluster.stable(3);
    cluster.pod("demo-0-0").server(ServerContainerState.RUNNING);
    cluster.joined("5EEE").withSpec(TestCluster.changed(cluster.spec()));
    assertThat(takenWithin(cluster, Duration.ofMinutes(1))).containsExactly("demo-0-0");
  }

  @Test
  void replacesAllDeadPodsWithoutHealthChecks() {
    TestCluster cluster = TestCluster.stable(3);
    cluster.podNames().forEach(pod -> cluster.pod(pod).down("CrashLoopBackOff"));
    cluster.withSpec(TestCluster.changed(cluster.spec()));
    List<String> removed = new ArrayList<>();
    for (int i = 0; i < 3; i++) {
      String pod = firstStep(cluster).target().name();
      removed.add(pod);
      cluster.addPod(pod, 0, "0").server(ServerContainerState.RUNNING);
      cluster.later(SOON);
    }
    assertThat(removed).containsExactly("demo-0-2", "demo-0-1", "demo-0-0");
  }

  @Test
  void skipsPodThatWillBeScaledDown() {
    TestCluster cluster = TestCluster.stable(4);
    cluster.withSpec(TestCluster.changed(Clusters.spec(3)));
    assertThat(takenWithin(cluster, Duration.ofMinutes(1))).containsExactly("demo-0-2");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 5})
  void batchRequiresRequestCanaryAndReplicas(int asked) {
    JsonObject batch = Clusters.specDocument(5).with("rollingUpdateBatchSize", JsonValue.of(asked));
    TestCluster cluster =
        TestCluster.stable(TestCluster.withReplicationFactor(ClusterSpec.read(batch), 3));
    cluster.withSpec(TestCluster.changed(cluster.spec()));
    threeCopies(cluster);
    assertThat(takenWithin(cluster, Duration.ofMinutes(1)))
        .as("canary")
        .containsExactly("demo-0-4");
    cluster.addPod("demo-0-4", 0, "0");
    cluster.joined("A1");
    threeCopies(cluster);
    assertThat(takenWithin(cluster, Duration.ofMinutes(1))).hasSize(Math.min(asked, 2));
  }

  @Test
  void eachRackRestartsOnePodFirst() {
    String racks = "{rollingUpdateBatchSize: 2, rackConfig: {racks: [{id: 1}, {id: 2, zone: %s}]}}";
    TestCluster cluster =
        TestCluster.stable(TestCluster.withReplicationFactor(with(6, racks.formatted("a")), 3));
    cluster.withSpec(TestCluster.withReplicationFactor(with(6, racks.formatted("b")), 3));
    threeCopies(cluster);

    assertThat(takenWithin(cluster, Duration.ofMinutes(1))).containsExactly("demo-2-2");
  }

  /** The restart completes only when all pods are ready, which needs the repair. */
  @Test
  void repairsHangingPodDuringRolloutIfReplicasAllow() {
    TestCluster cluster =
        TestCluster.stable(TestCluster.withReplicationFactor(TestCluster.spec(4), 3));
    cluster.withSpec(TestCluster.changed(cluster.spec()));
    threeCopies(cluster);
    assertThat(takenWithin(cluster, Duration.ofMinutes(1))).containsExactly("demo-0-3");

    cluster.addPod("demo-0-3", 0, "0");
    cluster.pod("demo-0-0").server(ServerContainerState.RUNNING);
    threeCopies(cluster.joined("A1"));

    assertThat(takenWithin(cluster, Duration.ofMinutes(1))).containsExactly("demo-0-0");
  }

  @Test
  void recreatesCrashedPodWithEphemeralStorageIfTheOthersHaveItsRecords() {
    TestCluster cluster =
        TestCluster.stable(
            with(
                3,
                "{storage: {volumes: [{name: d, source: {emptyDir: {}}, aerospike: {path: /data}}]},"
                    + " aerospikeConfig: {namespaces: [{name: test, replication-factor: 2,"
                    + " storage-engine: {type: device, file: /data/test.dat, filesize: 4294967296}}]}}"));
    cluster.pod("demo-0-1").down("CrashLoopBackOff");
    cluster.joined("A1").withSpec(TestCluster.changed(cluster.spec()));
    cluster.pod("demo-0-0").responses().set("statistics/migrate_partitions_remaining", "90");

    assertThat(firstStep(cluster).target().name()).isEqualTo("demo-0-1");
  }

  @Test
  void restartsNoPodToLowerMinClusterSize() {
    TestCluster cluster =
        TestCluster.stable(with(5, "{aerospikeConfig: {service: {min-cluster-size: 4}}}"));
    cluster.later(SOON).reconcile();

    assertThat(cluster.withSpec(Clusters.spec(2)).safety().revisions().outdated()).isEmpty();
  }

  @Test
  void conflictingWriteIsNotReportedAsCompleted() {
    TestCluster cluster = TestCluster.stable(3);
    cluster.withUnappliedSpec(with(3, "{podSpec: {serviceAccountName: db}}"));

    cluster.reconcile(new StepOutcome.Conflict("the StatefulSet is in another version"));

    assertThat(cluster.status().phase()).contains(ClusterPhase.IN_PROGRESS);
  }

  /** Noon is on a Monday. */
  @Test
  void deadlineStartsWhenMaintenanceWindowOpens() {
    TestCluster cluster =
        TestCluster.stable(
            with(3, "{maintenanceWindows: [{days: [Wed], start: \"12:00\", duration: 4h}]}"));
    cluster.withSpec(TestCluster.changed(cluster.spec())).pod("demo-0-0").unreachable();
    cluster.reconcile();
    for (int day = 0; day < 2; day++) {
      cluster.later(Duration.ofDays(1)).reconcile();
      assertThat(cluster.status().problem(Reason.DISRUPTION_OVERDUE)).isEmpty();
    }

    cluster.later(Duration.ofMinutes(31)).reconcile();

    assertThat(cluster.status().problem(Reason.DISRUPTION_OVERDUE)).isPresent();
  }

  private static ClusterSpec with(int size, String more) {
    return ClusterSpec.read(Clusters.specDocument(size).overlaidBy(Doc.of(more)));
  }

  private static void threeCopies(TestCluster cluster) {
    for (String pod : cluster.podNames()) {
      cluster
          .pod(pod)
          .responses()
          .set("namespace/test/replication-factor", "3")
          .set("namespace/test/effective_replication_factor", "3");
    }
  }

  @Test
  void retriesDeferredEvictionWithoutFailure() {
    ClusterSpec spec =
        ClusterSpec.read(TestCluster.spec(3).document().with("disablePDB", JsonValue.of(true)));
    TestCluster cluster = TestCluster.stable(spec).withSpec(TestCluster.changed(spec));
    cluster.reconcile();
    cluster.later(SOON);
    Duration pause = Duration.ofSeconds(30);
    cluster.reconcile(new StepOutcome.Deferred("the budget demo-pdb allows none", pause));
    assertThat(cluster.status().failedReconcileCount()).isZero();
    assertThat(cluster.lastResult().requeue().at())
        .hasValueSatisfying(at -> assertThat(at).isBeforeOrEqualTo(cluster.now().plus(pause)));
    assertThat(cluster.status().condition(ConditionType.DISRUPTION_BLOCKED).orElseThrow().message())
        .contains("demo-pdb");
    assertThat(cluster.operatorState().journal().current()).as("still pending").isPresent();
  }

  @Test
  @Tag("full")
  void timeoutIsReportedAndSkipsNoCheck() {
    TestCluster cluster = changed(3);
    cluster.pod("demo-0-0").unreachable();
    List<ClusterEvent> reported = new ArrayList<>();
    for (int minute = 0; minute < 120; minute++) {
      assertThat(taken(cluster.reconcile().plan())).isEmpty();
      reported.addAll(cluster.lastResult().events());
      cluster.later(Duration.ofMinutes(1));
    }
    assertThat(cluster.status().problem(Reason.DISRUPTION_OVERDUE)).isPresent();
    assertThat(reported)
        .extracting(ClusterEvent::reason)
        .containsExactly(
            "PDBUpdated", "RollingRestartDeferred", "MemberUnreachable", "DisruptionOverdue");

    cluster.joined("5EEE");
    assertThat(takenWithin(cluster, Duration.ofMinutes(1))).containsExactly("demo-0-2");
    assertThat(cluster.status().problem(Reason.DISRUPTION_OVERDUE)).isEmpty();
  }

  @Test
  void requeuesAtDeadline() {
    TestCluster cluster = changed(3);
    cluster.podNames().forEach(pod -> cluster.pod(pod).server(ServerContainerState.UNKNOWN));
    cluster.reconcile();
    // By now the poll interval is a minute, so the next poll would be too late.
    cluster.later(Duration.ofMinutes(30).minusSeconds(10)).reconcile();
    assertThat(cluster.lastResult().requeue().at()).contains(cluster.now().plusSeconds(10));
  }

  @Test
  @Tag("F010")
  @Tag("F011")
  void anyPodChangeTriggersRestart() {
    for (String field : List.of("image", "podSpec", "bandwidthConfig", "storage")) {
      TestCluster cluster = TestCluster.stable(3);
      cluster.withSpec(ClusterSpec.read(other(field)));
      assertThat(takenWithin(cluster, Duration.ofMinutes(1))).as(field).containsExactly("demo-0-2");
    }
  }

  private static JsonObject other(String field) {
    JsonObject whole = Clusters.specDocument(3);
    JsonObject emptyDir = JsonObject.build().put("emptyDir", JsonObject.EMPTY).build();
    return switch (field) {
      case "image" -> whole.with("image", JsonValue.of("aerospike:ce-8.1.2.0"));
      case "podSpec" ->
          whole.with("podSpec", JsonObject.build().put("dnsPolicy", "ClusterFirst").build());
      case "bandwidthConfig" ->
          whole.with("bandwidthConfig", JsonObject.build().put("ingress", "10M").build());
      default ->
          whole.with(
              "storage",
              JsonObject.build()
                  .put(
                      "volumes",
                      io.acko.domain.json.JsonArray.of(
                          JsonObject.build().put("name", "tmp").put("source", emptyDir).build()))
                  .build());
    };
  }

  @ParameterizedTest
  @EnumSource(names = {"ABSENT", "ENDED", "RUNNING", "UNKNOWN"})
  @Tag("B002")
  @Tag("F012")
  void waitsForPreviousPod(ServerContainerState state) {
    TestCluster cluster = changed(3);
    assertThat(takenWithin(cluster, Duration.ofMinutes(1))).containsExactly("demo-0-2");
    cluster.addPod("demo-0-2", 0, "0").server(state);
    cluster.joined("5EEE");
    assertThat(takenWithin(cluster, Duration.ofHours(2))).isEmpty();
  }

  @Test
  @Tag("B004")
  @Tag("F013")
  void correctionReachesLongBrokenPod() {
    TestCluster cluster = TestCluster.stable(3);
    cluster.pod("demo-0-1").down("CrashLoopBackOff");
    cluster.joined("5EEE").later(Duration.ofHours(30));
    cluster.reconcile();
    cluster.withSpec(TestCluster.changed(cluster.spec()));
    assertThat(firstStep(cluster).target().name()).isEqualTo("demo-0-1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"0", "0%", "33%"})
  @Tag("B064")
  @Tag("F029")
  @Tag("full")
  void zeroIgnorablePodsIgnoresNone(String share) {
    JsonValue limit =
        share.endsWith("%") ? JsonValue.of(share) : JsonValue.of(Integer.parseInt(share));
    JsonObject racks = TestCluster.oneRack().with("maxIgnorablePods", limit);
    TestCluster cluster =
        TestCluster.stable(ClusterSpec.read(Clusters.specDocument(3).with("rackConfig", racks)));
    cluster.pod("demo-1-0").server(ServerContainerState.ABSENT);
    cluster.joined("5EEE").withSpec(TestCluster.changed(cluster.spec()));
    cluster.addPod("demo-1-0", 1, "0").server(ServerContainerState.ABSENT);
    cluster.joined("5EEE");
    assertThat(takenWithin(cluster, Duration.ofMinutes(10))).isEmpty();
  }

  @Test
  void neverIgnoresPodThatRolloutBroke() {
    JsonObject racks = TestCluster.oneRack().with("maxIgnorablePods", JsonValue.of(1));
    TestCluster cluster =
        TestCluster.stable(ClusterSpec.read(Clusters.specDocument(4).with("rackConfig", racks)));
    cluster.withSpec(TestCluster.changed(cluster.spec()));
    assertThat(takenWithin(cluster, Duration.ofMinutes(1))).containsExactly("demo-1-3");
    cluster.addPod("demo-1-3", 1, "0").server(ServerContainerState.ABSENT);
    cluster.joined("5EEE");
    assertThat(takenWithin(cluster, Duration.ofHours(1))).isEmpty();
  }

  @Test
  void neverIgnoresPodThatRolloutBrokeAfterRepairOfAnotherPod() {
    JsonObject racks = TestCluster.oneRack().with("maxIgnorablePods", JsonValue.of(1));
    TestCluster cluster =
        TestCluster.stable(
            ClusterSpec.read(Clusters.persistent(4).document().with("rackConfig", racks)));
    cluster.withSpec(TestCluster.changed(cluster.spec()));
    assertThat(takenWithin(cluster, Duration.ofMinutes(1))).containsExactly("demo-1-3");
    cluster.addPod("demo-1-3", 1, "0").server(ServerContainerState.ABSENT);
    cluster
        .pod("demo-1-0")
        .down("CrashLoopBackOff")
        .mounts(new ObservedPod.Mount("/opt/aerospike/data", "data", ""));
    cluster.joined("5EEE");
    assertThat(firstStep(cluster).target().name()).isEqualTo("demo-1-0");
    cluster.addPod("demo-1-0", 1, "0");
    cluster.joined("6FFF");
    assertThat(takenWithin(cluster, Duration.ofHours(1))).isEmpty();

    JsonObject smaller = cluster.spec().document().with("size", JsonValue.of(3));
    cluster.withUnappliedSpec(ClusterSpec.read(smaller));
    assertThat(takenWithin(cluster, Duration.ofMinutes(1)))
        .as("the pod can be scaled down")
        .containsExactly("demo-1");
  }

  @Test
  @Tag("F030")
  void statusReportsWaitReasonDuringRollout() {
    TestCluster cluster = changed(3);
    cluster.pod("demo-0-0").unreachable();
    cluster.reconcile();
    assertThat(cluster.status().pendingRestartPods())
        .containsExactly("demo-0-0", "demo-0-1", "demo-0-2");
    Condition held = cluster.status().condition(ConditionType.DISRUPTION_BLOCKED).orElseThrow();
    assertThat(held.reason()).isEqualTo("AerospikeUnreachable");
    assertThat(held.lastTransitionTime()).isEqualTo(Clusters.NOON);
    cluster.later(Duration.ofMinutes(3)).reconcile();
    assertThat(cluster.status().condition(ConditionType.DISRUPTION_BLOCKED)).contains(held);
  }

  @Test
  @Tag("F032")
  void doesNotRestartTerminatingPod() {
    TestCluster cluster = changed(3);
    assertThat(takenWithin(cluster, Duration.ofMinutes(1))).containsExactly("demo-0-2");
    cluster.pod("demo-0-2").terminating();
    assertThat(takenWithin(cluster, Duration.ofMinutes(5))).isEmpty();
  }

  @Test
  @Tag("B001")
  void externalDeletionBlocksRollout() {
    TestCluster cluster = changed(3);
    cluster.addPod("demo-0-0", 0, "0").server(ServerContainerState.RUNNING);
    assertThat(takenWithin(cluster, Duration.ofMinutes(5))).isEmpty();
    assertThat(cluster.operatorState().disruption().lostNodes()).containsOnlyKeys("demo-0-0");
    assertThat(truth(cluster, ConditionType.DATA_AT_RISK)).isEqualTo(Status.TRUE);
    assertThat(cluster.operatorState().disruption().lostNodes().get("demo-0-0").pod())
        .isEqualTo(new Uid("uid-demo-0-0"));
  }

  @Test
  @Tag("B008")
  void unhealthyUpToDatePodCausesNoRestart() {
    TestCluster cluster = TestCluster.stable(3);
    cluster.pod("demo-0-1").down("Error");
    cluster.joined("5EEE");
    assertThat(takenWithin(cluster, Duration.ofHours(1))).isEmpty();
  }

  /** Also covers counters that read 0 before the rebalance. */
  @Test
  void unreachableNodeBlocksRollout() {
    TestCluster cluster = changed(3);
    cluster.pod("demo-0-0").unreachable();
    assertThat(takenWithin(cluster, Duration.ofHours(1))).isEmpty();
  }

  @Test
  void finishedRolloutWaitsForNothing() {
    TestCluster cluster = TestCluster.stable(3);
    cluster.reconcile();
    assertThat(cluster.lastResult().requeue().at())
        .isEqualTo(Optional.of(cluster.now().plus(Duration.ofMinutes(1))));
  }
}
