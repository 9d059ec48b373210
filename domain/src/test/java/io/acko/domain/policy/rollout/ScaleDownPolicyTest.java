package io.acko.domain.policy.rollout;

import static io.acko.domain.policy.ScaleDowns.completeRemoval;
import static io.acko.domain.policy.ScaleDowns.next;
import static io.acko.domain.policy.ScaleDowns.rescale;
import static io.acko.domain.policy.ScaleDowns.resize;
import static io.acko.domain.policy.ScaleDowns.scaledUp;
import static io.acko.domain.policy.ScaleDowns.scalingDown;
import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.TestCluster;
import io.acko.domain.disruption.ReconcileDelays;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectRef;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.ConditionType;
import io.acko.domain.status.DisruptionType;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ScaleDownPolicyTest {

  @Test
  void scalesUpRegardlessOfHealth() {
    TestCluster cluster = TestCluster.stable(3);
    cluster.podNames().forEach(pod -> cluster.pod(pod).down("CrashLoopBackOff"));
    cluster.withUnappliedSpec(TestCluster.spec(5));
    WriteStep.Apply apply =
        (WriteStep.Apply)
            cluster.reconcile().plan().steps().stream()
                .filter(step -> step.target().kind() == ObjectKind.STATEFUL_SET)
                .findFirst()
                .orElseThrow();
    assertThat(apply.manifest().body().at("spec", "replicas").flatMap(JsonValue::asInteger))
        .contains(4);
  }

  @Test
  void removesOnePodAndVerifiesBeforeNext() {
    TestCluster cluster = scalingDown(5, 3);
    for (int left = 4; left >= 3; left--) {
      WriteStep.Scale step = rescale(cluster);
      assertThat(step.from()).isEqualTo(left + 1);
      assertThat(step.replicas()).isEqualTo(left);
      completeRemoval(cluster, step, "A" + left);
      WriteStep forget = next(cluster, Duration.ofMinutes(1)).getFirst();
      assertThat(forget).isInstanceOf(WriteStep.SendInfoCommands.class);
      assertThat(((WriteStep.SendInfoCommands) forget).nodes()).hasSize(left);
    }
    assertThat(next(cluster, Duration.ofMinutes(5))).isEmpty();
    assertThat(cluster.status().phase()).contains(ClusterPhase.COMPLETED);
    assertThat(cluster.operatorState().journal().current()).isEmpty();
  }

  @Test
  void keepsReadyPodWhileSidecarOfRemainingPodIsUnready() {
    TestCluster cluster = scalingDown(4, 3);
    cluster.pod(cluster.podNames().getFirst()).withUnreadySidecar();

    assertThat(next(cluster, Duration.ofMinutes(5))).noneMatch(WriteStep.Scale.class::isInstance);
    assertThat(cluster.status().phaseReason()).contains("is up to date but not Ready");
  }

  @Test
  void removalWaitsOnlyForTheStabilityWindow() {
    assertRemovesAfterStabilityWindow(resize(TestCluster.stable(4), 3));
  }

  @Test
  void removalLongAfterAScaleUpIsNotDelayed() {
    assertRemovesAfterStabilityWindow(resize(scaledUp(3, 4).later(Duration.ofMinutes(10)), 3));
  }

  @Test
  @Tag("full")
  void onlyTheFirstRemovalAfterAScaleUpIsDelayed() {
    TestCluster cluster = resize(scaledUp(3, 5), 3);
    completeRemoval(cluster, rescale(cluster), "A1");
    assertThat(next(cluster, Duration.ofMinutes(1))).hasSize(1);
    assertRemovesAfterStabilityWindow(cluster);
  }

  private static void assertRemovesAfterStabilityWindow(TestCluster cluster) {
    assertThat(cluster.reconcile().plan().steps()).noneMatch(WriteStep::disrupts);
    cluster.later(Duration.ofSeconds(1)).reconcile();
    cluster.later(ReconcileDelays.DEFAULT.stabilityWindow());
    assertThat(cluster.reconcile().plan().steps()).anyMatch(WriteStep::disrupts);
  }

  @Test
  @Tag("B149")
  void removalSoonAfterAScaleUpWaitsForScaleDownDelay() {
    TestCluster cluster = resize(scaledUp(3, 4), 3);
    assertThat(cluster.reconcile().plan().steps()).isEmpty();
    cluster.later(Duration.ofSeconds(1)).reconcile();
    cluster.later(Duration.ofSeconds(13));
    assertThat(cluster.reconcile().plan().steps()).isEmpty();
    cluster.later(Duration.ofSeconds(2));
    assertThat(cluster.reconcile().plan().steps()).hasSize(1);
  }

  @Test
  void keepsReplicationFactorAndMinClusterSize() {
    TestCluster copies = TestCluster.stable(3);
    copies
        .podNames()
        .forEach(
            pod ->
                copies
                    .pod(pod)
                    .responses()
                    .set("namespace/test/replication-factor", "3")
                    .set("namespace/test/effective_replication_factor", "3"));
    copies.withSpec(TestCluster.spec(2));
    assertThat(next(copies, Duration.ofMinutes(5)))
        .as("the replication factor is lowered first")
        .hasOnlyElementsOfType(WriteStep.SendInfoCommands.class);

    JsonObject config = Clusters.config();
    JsonObject service = config.map("service").with("min-cluster-size", JsonValue.of(3));
    JsonObject desired =
        Clusters.specDocument(3).with("aerospikeConfig", config.with("service", service));
    TestCluster least = TestCluster.stable(ClusterSpec.read(desired));
    least.withSpec(ClusterSpec.read(desired.with("size", JsonValue.of(2))));
    assertThat(next(least, Duration.ofMinutes(5))).isEmpty();
    assertThat(least.status().phaseReason()).contains("min-cluster-size: 3 exceeds");
  }

  @Test
  void waitsForCapacity() {
    TestCluster cluster = scalingDown(3, 2);
    cluster
        .podNames()
        .forEach(
            pod -> cluster.pod(pod).responses().set("namespace/test/data_used_bytes", "470000000"));
    assertThat(next(cluster, Duration.ofMinutes(5))).isEmpty();
    assertThat(cluster.status().condition(ConditionType.DISRUPTION_BLOCKED).orElseThrow().reason())
        .isEqualTo("InsufficientCapacity");
    Problem wait = cluster.status().problem(Reason.INSUFFICIENT_CAPACITY).orElseThrow();
    assertThat(wait.advice().action()).startsWith("keep 3 pods");
    assertThat(wait.message()).doesNotContain(wait.advice().action());
    cluster
        .podNames()
        .forEach(
            pod -> cluster.pod(pod).responses().set("namespace/test/data_used_bytes", "450000000"));
    assertThat(rescale(cluster).replicas()).isEqualTo(2);
  }

  @ParameterizedTest
  @ValueSource(strings = {"34%", "67%", "100%"})
  @Tag("B017")
  @Tag("F040")
  void removesOnePodRegardlessOfBatchSize(String batch) {
    JsonObject racks = TestCluster.oneRack().with("scaleDownBatchSize", JsonValue.of(batch));
    TestCluster cluster = TestCluster.stable(inOneRack(6, racks)).withSpec(inOneRack(3, racks));
    assertThat(rescale(cluster).replicas()).isEqualTo(5);
  }

  private static ClusterSpec inOneRack(int size, JsonObject rackConfig) {
    return ClusterSpec.read(Clusters.specDocument(size).with("rackConfig", rackConfig));
  }

  private static ClusterSpec racks(int size, int... ids) {
    List<JsonObject> racks = new ArrayList<>();
    for (int id : ids) {
      racks.add(JsonObject.build().put("id", id).build());
    }
    JsonObject config = JsonObject.build().put("racks", JsonArray.of(racks)).build();
    return ClusterSpec.read(Clusters.specDocument(size).with("rackConfig", config));
  }

  @Test
  @Tag("F041")
  @Tag("F042")
  @Tag("full")
  void removesRackPodsBeforeItsObjects() {
    TestCluster cluster = TestCluster.stable(racks(4, 1, 2)).withSpec(racks(4, 1));
    // Scale-up comes first: rack 1 gets the two pods of rack 2.
    assertThat(cluster.replicasOf("demo-1")).isEqualTo(3);
    assertThat(next(cluster, Duration.ofMinutes(2))).as("before the new pods are ready").isEmpty();
    cluster.addPod("demo-1-2", 1, "0");
    assertThat(next(cluster.joined("9F"), Duration.ofMinutes(2))).as("between the pods").isEmpty();
    cluster.addPod("demo-1-3", 1, "0");
    cluster.joined("A0");
    for (int left = 1; left >= 0; left--) {
      WriteStep.Scale step = rescale(cluster);
      assertThat(step.target().name()).isEqualTo("demo-2");
      completeRemoval(cluster, step, "A" + (2 - left));
      assertThat(next(cluster, Duration.ofMinutes(1)))
          .allMatch(WriteStep.SendInfoCommands.class::isInstance);
    }
    assertThat(cluster.status().phase())
        .as("a rack whose objects are still there")
        .contains(ClusterPhase.SCALING_DOWN);
    List<WriteStep> last = next(cluster, Duration.ofMinutes(1));
    assertThat(last).extracting(step -> step.target().name()).containsExactly("demo-2");
    assertThat(last).allMatch(WriteStep.Delete.class::isInstance);
    cluster.withoutObject(last.getFirst().target());
    assertThat(next(cluster, Duration.ofMinutes(1)))
        .extracting(step -> step.target().name())
        .containsExactly("demo-2-config");
    assertThat(cluster.status().phase()).contains(ClusterPhase.SCALING_DOWN);
    cluster.withoutObject(new ObjectRef(ObjectKind.CONFIG_MAP, "demo-2-config"));
    assertThat(next(cluster, Duration.ofMinutes(1))).isEmpty();
    assertThat(cluster.status().phase()).contains(ClusterPhase.COMPLETED);
  }

  @Test
  @Tag("B018")
  @Tag("F043")
  void enablingRacksScalesUpFirst() {
    TestCluster cluster = TestCluster.stable(3).withSpec(racks(3, 1, 2, 3));
    assertThat(cluster.replicasOf("demo-0")).isEqualTo(3);
    assertThat(next(cluster, Duration.ofMinutes(2))).isEmpty();
    for (int rack = 1; rack <= 3; rack++) {
      cluster.addPod("demo-" + rack + "-0", rack, "0");
    }
    cluster.joined("A0");
    assertThat(rescale(cluster).target().name()).isEqualTo("demo-0");
  }

  @Test
  void ignoredNewPodDoesNotLetTheOldRackShrinkBeforeTheOtherNewPods() {
    TestCluster cluster =
        TestCluster.stable(3)
            .withSpec(
                inOneRack(3, TestCluster.oneRack().with("maxIgnorablePods", JsonValue.of(1))));
    cluster.addPod("demo-1-0", 1, "0").server(ServerContainerState.ABSENT).createdAt(cluster.now());
    assertThat(next(cluster, Duration.ofSeconds(50))).isEmpty();
  }

  @Test
  void neverExceedsEightNodes() {
    TestCluster cluster = TestCluster.stable(5).withSpec(racks(5, 1));
    assertThat(cluster.replicasOf("demo-0")).isEqualTo(5);
    for (int pod = 0; pod < 3; pod++) {
      cluster.reconcile();
      cluster.addPod("demo-1-" + pod, 1, "0");
      cluster.joined("A" + pod).withHistoryUpdated().later(Duration.ofSeconds(2));
    }
    assertThat(cluster.replicasOf("demo-1")).isEqualTo(3);
    cluster.scaledDownTo("demo-0", 4).without("demo-0-4").withUnappliedSpec(cluster.spec());
    WriteStep.Apply grown =
        (WriteStep.Apply)
            cluster.reconcile().plan().steps().stream()
                .filter(step -> step.target().name().equals("demo-1"))
                .findFirst()
                .orElseThrow();
    assertThat(grown.manifest().body().at("spec", "replicas").flatMap(JsonValue::asInteger))
        .contains(4);
  }

  @Test
  @Tag("B021")
  @Tag("F044")
  void waitsForNewClusterKey() {
    TestCluster cluster = scalingDown(5, 3);
    WriteStep.Scale step = rescale(cluster);
    cluster.replicas("demo-0", step.replicas());
    assertThat(next(cluster, Duration.ofMinutes(10))).isEmpty();
  }

  @Test
  @Tag("B016")
  void revertingSizeCancelsScaleDown() {
    TestCluster cluster = scalingDown(5, 3);
    cluster.reconcile();
    assertThat(cluster.operatorState().journal().current().map(one -> one.type()))
        .containsInstanceOf(DisruptionType.ScaleDown.class);
    cluster.withSpec(TestCluster.spec(5));
    assertThat(next(cluster, Duration.ofMinutes(5))).isEmpty();
    assertThat(cluster.operatorState().journal().current()).isEmpty();
  }

  /** An unready pod may hold the last replica. */
  @Test
  @Tag("B020")
  void unreadyPodRequiresMaxIgnorablePods() {
    TestCluster cluster = TestCluster.stable(inOneRack(4, TestCluster.oneRack()));
    cluster.pod("demo-1-3").down("CrashLoopBackOff");
    cluster.joined("5EEE").withSpec(inOneRack(3, TestCluster.oneRack()));
    assertThat(next(cluster, Duration.ofMinutes(10))).isEmpty();
    assertThat(cluster.status().problems().toString()).contains("maxIgnorablePods");

    cluster.withSpec(inOneRack(3, TestCluster.oneRack().with("maxIgnorablePods", JsonValue.of(1))));
    assertThat(rescale(cluster).replicas()).isEqualTo(3);
  }

  @Test
  @Tag("B023")
  void removesNeverJoinedPodsWithoutDataChecks() {
    TestCluster cluster = TestCluster.stable(3).withSpec(TestCluster.spec(5));
    cluster.addPod("demo-0-3", 0, "0").server(ServerContainerState.ABSENT);
    assertThat(next(cluster, Duration.ofMinutes(2))).isEmpty();
    cluster.withSpec(TestCluster.spec(3));
    assertThat(rescale(cluster).replicas()).isEqualTo(3);
  }

  @Test
  @Tag("B142")
  void unobservedSizeChangesCauseNoAction() {
    TestCluster cluster =
        TestCluster.stable(3).withSpec(TestCluster.spec(2)).withSpec(TestCluster.spec(3));
    assertThat(next(cluster, Duration.ofMinutes(5))).isEmpty();
    assertThat(cluster.status().phase()).isEqualTo(Optional.of(ClusterPhase.COMPLETED));
  }
}
