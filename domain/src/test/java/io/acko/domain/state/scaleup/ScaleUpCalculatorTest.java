package io.acko.domain.state.scaleup;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.TestCluster;
import io.acko.domain.json.JsonArray;
import io.acko.domain.json.JsonObject;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.spec.ObjectRef;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ScaleUpCalculatorTest {

  @Test
  @Tag("full")
  void neverScalesDownOrExceedsEightNodes() {
    for (int from = 2; from <= 8; from++) {
      for (int racks = 1; racks <= 3; racks++) {
        for (int to = Math.max(2, racks); to <= 8; to++) {
          TestCluster cluster = TestCluster.stable(from).withUnappliedSpec(racks(to, racks));
          List<Integer> replicas = ScaleUpCalculator.replicas(cluster.observed());
          int sum = replicas.stream().mapToInt(Integer::intValue).sum();
          assertThat(from + sum)
              .as("%d in rack 0 and %s in %d racks of %d", from, replicas, racks, to)
              .isEqualTo(Math.min(ClusterSpec.MAX_SIZE, from + to));
        }
      }
    }
  }

  @Test
  void terminatingPodCountsTowardLimit() {
    TestCluster cluster =
        TestCluster.stable(8).scaledDownTo("demo-0", 7).withUnappliedSpec(racks(8, 1));
    assertThat(ScaleUpCalculator.replicas(cluster.observed())).containsExactly(0);
    cluster.without("demo-0-7");
    assertThat(ScaleUpCalculator.replicas(cluster.observed())).containsExactly(1);
  }

  @Test
  void addsOnlyMissingReplicas() {
    assertThat(
            ScaleUpCalculator.replicas(
                TestCluster.stable(5).withUnappliedSpec(TestCluster.spec(3)).observed()))
        .containsExactly(5);
    assertThat(
            ScaleUpCalculator.replicas(
                TestCluster.stable(3).withUnappliedSpec(TestCluster.spec(5)).observed()))
        .containsExactly(5);
  }

  /** Its orphaned pods keep running, and a smaller StatefulSet would delete some. */
  @Test
  void recreatesDeletedStatefulSetAtPreviousSize() {
    JsonObject hibernated = JsonObject.build().put("hibernated", true).build();
    for (ClusterSpec desired :
        List.of(
            TestCluster.spec(3),
            TestCluster.spec(5),
            ClusterSpec.read(TestCluster.spec(5).document().with("lifecycle", hibernated)))) {
      TestCluster cluster = TestCluster.stable(5).withUnappliedSpec(desired);
      cluster.withoutObject(new ObjectRef(ObjectKind.STATEFUL_SET, "demo-0"));
      cluster.podNames().forEach(cluster::without);

      cluster.reconcile();

      assertThat(cluster.replicasOf("demo-0")).as("desired size %d", desired.size()).isEqualTo(5);
    }
  }

  /** A timed-out write may have created another StatefulSet. */
  @Test
  void scaleUpOfOnlyVisibleRackNeedsFreshRead() {
    TestCluster cluster = TestCluster.stable(3);
    ObjectRef set = new ObjectRef(ObjectKind.STATEFUL_SET, "demo-0");

    assertThat(ScaleUpCalculator.scalesUpExistingCluster(cluster.observed(), set, setOf(4)))
        .isTrue();
    assertThat(ScaleUpCalculator.scalesUpExistingCluster(cluster.observed(), set, setOf(3)))
        .isFalse();
  }

  private static JsonObject setOf(int replicas) {
    return JsonObject.EMPTY.with("spec", JsonObject.build().put("replicas", replicas).build());
  }

  private static ClusterSpec racks(int size, int count) {
    List<JsonObject> racks =
        IntStream.rangeClosed(1, count)
            .mapToObj(id -> JsonObject.build().put("id", id).build())
            .toList();
    JsonObject config = JsonObject.build().put("racks", JsonArray.of(racks)).build();
    return ClusterSpec.read(Clusters.specDocument(size).with("rackConfig", config));
  }
}
