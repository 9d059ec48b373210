package io.acko.domain.policy.rollout;

import static io.acko.domain.policy.ScaleDowns.completeRemoval;
import static io.acko.domain.policy.ScaleDowns.rescale;
import static io.acko.domain.policy.rollout.Operations.LONG;
import static io.acko.domain.policy.rollout.Operations.asked;
import static io.acko.domain.policy.rollout.Operations.asking;
import static io.acko.domain.policy.rollout.Operations.comesBack;
import static io.acko.domain.policy.rollout.Operations.restart;
import static io.acko.domain.policy.rollout.Operations.run;
import static io.acko.domain.policy.rollout.Operations.taken;
import static io.acko.domain.policy.rollout.Operations.takenWithin;
import static io.acko.domain.policy.rollout.Operations.withoutOperation;
import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.TestCluster;
import io.acko.domain.breaker.ForceRetryAnnotation;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.plan.ClusterEvent;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.OperationKind;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.LastRestart;
import io.acko.domain.status.OperationState;
import io.acko.domain.status.OperationState.Stage;
import io.acko.domain.status.RestartReason;
import io.acko.domain.status.RetryOutcome;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class OnDemandRestartPolicyTest {

  @Test
  void doesNothingWithoutOperation() {
    TestCluster cluster = TestCluster.stable(3);
    assertThat(new OnDemandRestartPolicy().evaluate(cluster.context()))
        .isInstanceOf(PolicyResult.InSync.class);
    assertThat(takenWithin(cluster, LONG)).isEmpty();
    assertThat(cluster.operatorState().operation()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("full")
  void restartsPodWithUnreadySidecarBeforeReadyPods(boolean othersAreOutdated) {
    TestCluster cluster = TestCluster.stable(3);
    if (othersAreOutdated) {
      cluster.withSpec(
          ClusterSpec.read(
              cluster.spec().document().with("image", JsonValue.of("aerospike:ce-8.1.2.9"))));
    }
    cluster.addPod("demo-0-0", 0, TestCluster.KEY).withUnreadySidecar();
    cluster.joined("B0B");
    assertThat(takenWithin(cluster, LONG)).isEmpty();

    cluster.withSpec(asking(cluster.spec(), OperationKind.POD_RESTART, "one"));

    assertThat(takenWithin(cluster, LONG)).containsExactly("demo-0-0");
  }

  @Test
  void restartsHangingPodThatTheOperationNames() {
    TestCluster cluster = TestCluster.stable(3);
    cluster.reconcile();
    cluster.pod("demo-0-0").server(ServerContainerState.RUNNING).unreachable();
    cluster.joined("B0B").withSpec(asking(cluster.spec(), OperationKind.POD_RESTART, "one"));

    assertThat(takenWithin(cluster, LONG)).containsExactly("demo-0-0");
  }

  @ParameterizedTest
  @EnumSource
  void restartsEachPodOnceWithReason(OperationKind kind) {
    TestCluster cluster = TestCluster.stable(3);
    cluster.withSpec(asking(cluster.spec(), kind, "one"));
    List<String> order = new ArrayList<>();
    for (String key : List.of("A1", "A2", "A3")) {
      List<String> taken = takenWithin(cluster, LONG);
      assertThat(taken).as("%s", cluster.status().phaseReason()).hasSize(1);
      assertThat(cluster.status().phase()).contains(ClusterPhase.ROLLING_RESTART);
      order.addAll(taken);
      comesBack(cluster, taken.getFirst(), key);
    }
    assertThat(order).containsExactly("demo-0-2", "demo-0-1", "demo-0-0");
    assertThat(takenWithin(cluster, LONG)).isEmpty();
    assertThat(run(cluster).stage()).isEqualTo(Stage.COMPLETED);
    assertThat(run(cluster).completed()).containsExactlyInAnyOrderElementsOf(order);
    assertThat(cluster.status().phase()).contains(ClusterPhase.COMPLETED);
    assertThat(cluster.status().pods().values())
        .allSatisfy(
            pod ->
                assertThat(pod.lastRestart().map(LastRestart::reason))
                    .contains(RestartReason.of(kind)));
  }

  /** ACKO's signal crashes a Community Edition server. */
  @Test
  @Tag("B005")
  @Tag("F016")
  void warmRestartIsReportedAsCleanRestart() {
    TestCluster cluster = TestCluster.stable(3);
    cluster.withSpec(asking(cluster.spec(), OperationKind.WARM_RESTART, "one", "demo-0-1"));
    assertThat(takenWithin(cluster, LONG)).containsExactly("demo-0-1");
    assertThat(run(cluster).message()).contains("no warm restart");
    assertThat(RestartReason.of(OperationKind.WARM_RESTART)).isEqualTo(RestartReason.WARM_RESTART);
  }

  @Test
  void restartsOnlyListedPods() {
    TestCluster cluster = asked(3, "demo-0-1");
    assertThat(takenWithin(cluster, LONG)).containsExactly("demo-0-1");
    comesBack(cluster, "demo-0-1", "A1");
    assertThat(takenWithin(cluster, LONG)).isEmpty();
    assertThat(run(cluster).stage()).isEqualTo(Stage.COMPLETED);
    assertThat(run(cluster).completed()).containsExactly("demo-0-1");
  }

  @Test
  void recordsPodsBeforeFirstRestart() {
    TestCluster cluster = asked(3);
    assertThat(taken(cluster.reconcile())).isEmpty();
    assertThat(run(cluster).pendingPods()).containsOnlyKeys("demo-0-0", "demo-0-1", "demo-0-2");
    assertThat(cluster.operatorState().journal().current())
        .as("the ConfigMap gets its copy of the operation first")
        .isEmpty();
    assertThat(taken(cluster.reconcile())).isEmpty();
    assertThat(cluster.operatorState().journal().current().orElseThrow().pods())
        .containsOnlyKeys("demo-0-2");
  }

  @Test
  @Tag("B012")
  @Tag("F111")
  @Tag("full")
  void waitsForReadinessAndMigrationsBetweenPods() {
    TestCluster cluster = asked(3);
    assertThat(takenWithin(cluster, LONG)).containsExactly("demo-0-2");
    cluster.pod("demo-0-2").terminating();
    assertThat(takenWithin(cluster, LONG)).as("while terminating").isEmpty();
    cluster.addPod("demo-0-2", 0, "0").server(ServerContainerState.RUNNING);
    assertThat(takenWithin(cluster, LONG)).as("while it loads").isEmpty();
    cluster.joined("A1");
    comesBack(cluster, "demo-0-2", "A1");
    cluster.pod("demo-0-0").responses().set("statistics/migrate_partitions_remaining", "90");
    assertThat(takenWithin(cluster, LONG)).as("during migrations").isEmpty();
    cluster.joined("A1");
    assertThat(takenWithin(cluster, LONG)).containsExactly("demo-0-1");
  }

  @Test
  void completedOperationCausesNoWrites() {
    TestCluster cluster = asked(3, "demo-0-1");
    takenWithin(cluster, LONG);
    comesBack(cluster, "demo-0-1", "A1");
    takenWithin(cluster, LONG);
    ClusterStatus settled = cluster.status();
    for (int i = 0; i < 20; i++) {
      assertThat(cluster.later(Duration.ofMinutes(1)).reconcile().plan().steps()).isEmpty();
      assertThat(cluster.status()).isEqualTo(settled);
    }
  }

  @Test
  void podReplacedByRolloutCountsAsDone() {
    TestCluster cluster = asked(3, "demo-0-0", "demo-0-2");
    cluster.reconcile();
    cluster.withSpec(TestCluster.changed(cluster.spec()));
    List<String> order = new ArrayList<>();
    for (String key : List.of("A1", "A2", "A3")) {
      List<String> taken = takenWithin(cluster, LONG);
      order.addAll(taken);
      comesBack(cluster, taken.getFirst(), key);
    }
    assertThat(takenWithin(cluster, LONG)).isEmpty();
    assertThat(order).containsExactly("demo-0-2", "demo-0-1", "demo-0-0");
    assertThat(run(cluster).completed()).containsExactly("demo-0-0", "demo-0-2");
    assertThat(cluster.status().pods().get("demo-0-0").lastRestart().map(LastRestart::reason))
        .contains(RestartReason.CONFIG_CHANGED);
  }

  @Test
  @Tag("full")
  void scaleDownRunsFirstAndRemovesPodFromOperation() {
    TestCluster cluster = TestCluster.stable(4);
    cluster.withSpec(restart(TestCluster.spec(3), "one"));
    WriteStep.Scale first = rescale(cluster);
    assertThat(first.replicas()).isEqualTo(3);
    assertThat(run(cluster).pendingPods()).containsOnlyKeys("demo-0-0", "demo-0-1", "demo-0-2");
    completeRemoval(cluster, first, "A1");
    assertThat(takenWithin(cluster, LONG)).containsExactly("demo-0-2");
  }

  /** In ACKO, a failed operation blocks everything else and cannot be removed. */
  @Test
  @Tag("F110")
  @Tag("full")
  void failedPodEndsOperationAndIsNamed() {
    TestCluster cluster = asked(3);
    assertThat(takenWithin(cluster, LONG)).containsExactly("demo-0-2");
    cluster.addPod("demo-0-2", 0, "0").down("CrashLoopBackOff: exit code 1");
    cluster.joined("A1");
    cluster.reconcile();
    assertThat(run(cluster).stage()).as("it may come up yet").isEqualTo(Stage.IN_PROGRESS);
    assertThat(cluster.status().phaseReason()).contains("demo-0-2 (CrashLoopBackOff");
    assertThat(takenWithin(cluster, LONG)).isEmpty();
    assertThat(run(cluster).stage()).isEqualTo(Stage.ERROR);
    assertThat(run(cluster).failed()).containsExactly("demo-0-2");
    assertThat(run(cluster).message())
        .contains(
            "demo-0-2 failed to start: CrashLoopBackOff", "not restarted: demo-0-0, demo-0-1");
    assertThat(run(cluster).pendingPods()).isEmpty();

    cluster.withSpec(TestCluster.changed(cluster.spec()));
    assertThat(takenWithin(cluster, LONG))
        .as("a rollout repairs it")
        .isEqualTo(removedFirst(cluster));
  }

  /** The unhealthy pod is deleted rather than evicted. */
  private static List<String> removedFirst(TestCluster cluster) {
    assertThat(cluster.operatorState().journal().current().orElseThrow().pods())
        .containsOnlyKeys("demo-0-2");
    return List.of();
  }

  @Test
  void failureOfTheLastPodNamesNoSkippedPods() {
    TestCluster cluster = asked(3, "demo-0-2");
    takenWithin(cluster, LONG);
    cluster.addPod("demo-0-2", 0, "0").down("CrashLoopBackOff: exit code 1");

    assertThat(takenWithin(cluster.joined("A1"), LONG)).isEmpty();

    assertThat(run(cluster).stage()).isEqualTo(Stage.ERROR);
    assertThat(run(cluster).message())
        .contains("demo-0-2 failed to start")
        .doesNotContain("not restarted");
    assertThat(RetryOutcome.of(cluster.status())).isInstanceOf(RetryOutcome.Failed.class);

    TestCluster recovered = cluster.annotate(ForceRetryAnnotation.ANNOTATION, "true").copy();
    comesBack(recovered, "demo-0-2", "A2");
    recovered.reconcile();
    assertThat(run(recovered).stage()).isEqualTo(Stage.COMPLETED);

    cluster.reconcile();
    assertThat(run(cluster).pendingPods()).as("after a forced retry").containsOnlyKeys("demo-0-2");
  }

  @Test
  @Tag("F112")
  void latePodCompletes() {
    TestCluster cluster = asked(3, "demo-0-2");
    takenWithin(cluster, LONG);
    cluster.addPod("demo-0-2", 0, "0").down("ErrImagePull");
    cluster.later(Duration.ofMinutes(3)).reconcile();
    comesBack(cluster, "demo-0-2", "A1");
    takenWithin(cluster, LONG);
    assertThat(run(cluster).stage()).isEqualTo(Stage.COMPLETED);
    assertThat(run(cluster).failed()).isEmpty();
  }

  @Test
  @Tag("F112")
  void reportsUnknownPodAndRestartsOthers() {
    TestCluster cluster = asked(3, "demo-0-7", "demo-0-1", "other");
    assertThat(takenWithin(cluster, LONG)).containsExactly("demo-0-1");
    comesBack(cluster, "demo-0-1", "A1");
    takenWithin(cluster, LONG);
    assertThat(run(cluster).stage()).isEqualTo(Stage.ERROR);
    assertThat(run(cluster).completed()).containsExactly("demo-0-1");
    assertThat(run(cluster).failed()).containsExactly("demo-0-7", "other");
    assertThat(run(cluster).message()).contains("other is not a pod");
  }

  @Test
  @Tag("F112")
  void failsWithOnlyUnknownPods() {
    TestCluster cluster = asked(3, "demo-0-7");
    assertThat(takenWithin(cluster, LONG)).isEmpty();
    assertThat(run(cluster).stage()).isEqualTo(Stage.ERROR);
  }

  @Test
  @Tag("F113")
  void discardsOperationRemovedFromSpec() {
    TestCluster cluster = asked(3);
    takenWithin(cluster, LONG);
    comesBack(cluster, "demo-0-2", "A1");
    cluster.withSpec(withoutOperation(cluster.spec()));
    assertThat(takenWithin(cluster, LONG)).isEmpty();
    assertThat(cluster.operatorState().operation()).isEmpty();
    assertThat(cluster.operatorState().journal().current()).isEmpty();
    assertThat(cluster.status().phase()).contains(ClusterPhase.COMPLETED);
  }

  @Test
  void newIdStartsNewOperation() {
    TestCluster cluster = asked(3, "demo-0-1");
    takenWithin(cluster, LONG);
    comesBack(cluster, "demo-0-1", "A1");
    takenWithin(cluster, LONG);
    cluster.withSpec(restart(cluster.spec(), "two", "demo-0-1"));
    assertThat(takenWithin(cluster, LONG)).containsExactly("demo-0-1");
    assertThat(run(cluster).id()).isEqualTo("two");
  }

  /** Its pods are all newer than the request. */
  @Test
  void doesNotRestartNewCluster() {
    TestCluster cluster = TestCluster.fresh(restart(TestCluster.spec(3), "one"));
    List<String> pods = cluster.podNames();
    pods.forEach(cluster::without);
    cluster.status(ClusterStatus.NONE);
    cluster.reconcile();
    pods.forEach(pod -> cluster.addPod(pod, 0, TestCluster.KEY));
    assertThat(takenWithin(cluster, LONG)).isEmpty();
    assertThat(run(cluster).stage()).isEqualTo(Stage.COMPLETED);
  }

  @ParameterizedTest
  @EnumSource(
      value = Stage.class,
      names = {"COMPLETED", "ERROR"})
  void doesNotRepeatOperationFinishedByAcko(Stage ended) {
    TestCluster cluster = TestCluster.stable(3);
    cluster.operatorState(
        cluster.operatorState().withOperation(Optional.of(peers(ended, "demo-0-2"))));
    cluster.withSpec(restart(cluster.spec(), "one"));
    assertThat(takenWithin(cluster, LONG)).isEmpty();
    assertThat(run(cluster)).isEqualTo(peers(ended, "demo-0-2"));
  }

  @Test
  void continuesOperationStartedByAcko() {
    TestCluster cluster = TestCluster.stable(3);
    cluster.operatorState(
        cluster.operatorState().withOperation(Optional.of(peers(Stage.IN_PROGRESS, "demo-0-2"))));
    cluster.withSpec(restart(cluster.spec(), "one"));
    assertThat(takenWithin(cluster, LONG)).containsExactly("demo-0-1");
    assertThat(run(cluster).pendingPods()).containsOnlyKeys("demo-0-0", "demo-0-1");
  }

  /** Returns the status as ACKO writes it, without pending pods. */
  private static OperationState peers(Stage stage, String done) {
    return new OperationState(
        "one",
        OperationKind.POD_RESTART,
        stage,
        new TreeMap<>(),
        new TreeSet<>(List.of(done)),
        new TreeSet<>(),
        "");
  }

  @Test
  void doesNothingWhilePaused() {
    TestCluster cluster = asked(3);
    cluster.withSpec(
        ClusterSpec.read(cluster.spec().document().with("paused", JsonValue.of(true))));
    assertThat(takenWithin(cluster, LONG)).isEmpty();
    cluster.withSpec(ClusterSpec.read(cluster.spec().document().without("paused")));
    assertThat(takenWithin(cluster, LONG)).hasSize(1);
  }

  /** An up-to-date pod that is down is replaced only on request. */
  @Test
  void restartsDeadPodFirst() {
    TestCluster cluster = TestCluster.stable(3);
    cluster.pod("demo-0-0").down("CrashLoopBackOff");
    assertThat(afterASecondLook(cluster)).isEmpty();
    cluster.withSpec(restart(cluster.spec(), "one"));
    assertThat(afterASecondLook(cluster))
        .singleElement()
        .satisfies(step -> assertThat(step.target().name()).isEqualTo("demo-0-0"));
  }

  /** With two pods down, maxUnavailable 1 would block the repair forever. */
  @Test
  void deadPodBypassesPdb() {
    TestCluster cluster = TestCluster.stable(3);
    cluster.pod("demo-0-0").down("CrashLoopBackOff");
    cluster.pod("demo-0-1").down("CrashLoopBackOff");
    cluster.withSpec(restart(cluster.spec(), "one"));
    assertThat(afterASecondLook(cluster)).singleElement().isInstanceOf(WriteStep.Delete.class);
  }

  private static List<WriteStep> afterASecondLook(TestCluster cluster) {
    cluster.reconcile();
    cluster.later(Duration.ofSeconds(1)).reconcile();
    return cluster.later(Duration.ofMinutes(1)).reconcile().plan().steps();
  }

  @Test
  void waitsForPodLoadingIndex() {
    TestCluster cluster = TestCluster.stable(3);
    cluster.pod("demo-0-0").server(ServerContainerState.RUNNING);
    cluster.withSpec(restart(cluster.spec(), "one"));
    assertThat(takenWithin(cluster, LONG)).isEmpty();
    assertThat(cluster.status().phaseReason()).contains("demo-0-0");
  }

  @Test
  void awaitsIgnorablePod() {
    TestCluster cluster = TestCluster.stable(4);
    JsonObject ignoring = TestCluster.oneRack().with("maxIgnorablePods", JsonValue.of(1));
    cluster =
        TestCluster.stable(
            ClusterSpec.read(cluster.spec().document().with("rackConfig", ignoring)));
    cluster.withSpec(restart(cluster.spec(), "one"));
    assertThat(takenWithin(cluster, LONG)).containsExactly("demo-1-3");
    cluster.addPod("demo-1-3", 1, "0").server(ServerContainerState.ABSENT);
    cluster.joined("A1");
    assertThat(takenWithin(cluster, LONG)).isEmpty();
    assertThat(run(cluster).stage()).isEqualTo(Stage.IN_PROGRESS);
  }

  @Test
  void reportsStartAndEndOnce() {
    TestCluster cluster = asked(3, "demo-0-1");
    List<String> reported = new ArrayList<>();
    for (int i = 0; i < 20; i++) {
      List<WriteStep> steps = cluster.later(Duration.ofSeconds(6)).reconcile().plan().steps();
      cluster.lastResult().events().stream()
          .filter(event -> event.reason().equals("Operation"))
          .map(ClusterEvent::message)
          .forEach(reported::add);
      if (steps.stream().anyMatch(WriteStep::disrupts)) {
        comesBack(cluster, "demo-0-1", "A1");
      }
    }
    assertThat(reported)
        .containsExactly(
            "PodRestart one started: 0 pods done, 1 remaining",
            "PodRestart one completed: 1 pods done, 0 remaining");
  }
}
