package io.acko.domain.disruption;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.TestCluster;
import io.acko.domain.plan.Step;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.Condition;
import io.acko.domain.status.ConditionType;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Servers that are no pods of the cluster, and what they do to it. */
class ForeignNodesTest {

  private static TestCluster changed() {
    TestCluster world = TestCluster.calm(3);
    return world.wanting(TestCluster.changed(world.spec()));
  }

  /** All are at rest, one more than there are pods. */
  private static TestCluster joinedByAnother(TestCluster world) {
    for (String pod : world.podNames()) {
      world
          .pod(pod)
          .answers()
          .set("statistics/cluster_size", "4")
          .set("statistics/cluster_key", "5EEE")
          .set("namespace/test/ns_cluster_size", "4")
          .set("cluster-stable", "ERROR:7:cluster not specified size");
    }
    return world;
  }

  /** Both are left out of every cluster: the others go on as two. */
  private static TestCluster withATwinOfTheFirst(TestCluster world) {
    world.joined("5EEE");
    for (String pod : world.podNames()) {
      boolean orphan = pod.equals("demo-0-0");
      world
          .pod(pod)
          .answers()
          .set("statistics/cluster_size", orphan ? "0" : "2")
          .set("statistics/cluster_key", orphan ? "0" : "5EEE")
          .set("statistics/cluster_is_member", String.valueOf(!orphan))
          .set("statistics/cluster_integrity", String.valueOf(!orphan))
          .set("statistics/cluster_duplicate_nodes", orphan ? "A1" : "null")
          .set("cluster-stable", "ERROR:7:cluster not specified size");
    }
    return world;
  }

  private static void takesNobody(TestCluster world) {
    for (int i = 0; i < 40; i++) {
      assertThat(world.pass().plan().steps()).noneMatch(Step::disrupts);
      world.later(Duration.ofSeconds(30));
    }
  }

  private static String held(TestCluster world) {
    Condition held = world.status().condition(ConditionType.DISRUPTION_HELD).orElseThrow();
    return held.truth() + " " + held.reason() + " " + held.message();
  }

  @Test
  void oneThatJoinsIsNamedAndNoPodIsTakenBesideIt() {
    TestCluster world = joinedByAnother(changed());
    takesNobody(world);
    assertThat(held(world))
        .startsWith("TRUE ClusterSize")
        .contains("count 4 members, and the cluster has 3 pods", "from elsewhere");
  }

  @Test
  void oneWithTheIdOfAMemberIsNamedAndNoPodIsTakenBesideIt() {
    TestCluster world = withATwinOfTheFirst(changed());
    takesNobody(world);
    assertThat(held(world))
        .startsWith("TRUE DuplicateNodeId")
        .contains("demo-0-0 hears two servers with one node-id", "no pod of this cluster");
  }

  /** Where nothing waits to be taken, the phase is all that anybody looks at. */
  @Test
  void aClusterThatWantsNothingSaysSoToo() {
    TestCluster joined = joinedByAnother(TestCluster.calm(3));
    joined.pass();
    assertThat(joined.status().phaseReason()).contains("from elsewhere");
    TestCluster twin = withATwinOfTheFirst(TestCluster.calm(3));
    twin.pass();
    assertThat(twin.status().phaseReason()).contains("two servers with one node-id", "(A1)");
    assertThat(twin.status().phase()).isNotEqualTo(Optional.of(ClusterPhase.COMPLETED));
  }

  @Test
  void whetherThereIsATwinIsToBeKnown() {
    TestCluster world = TestCluster.calm(3);
    world.pod("demo-0-1").answers().forget("statistics/cluster_duplicate_nodes");
    assertThat(DisruptionGuard.rest(world.view(), world.ledger(), world.now()))
        .isInstanceOf(SafetyResult.Unsafe.class);
  }

  /** The others count it for seconds after it has gone. */
  @Test
  void aMemberThatHasJustLeftIsNoStranger() {
    TestCluster world = TestCluster.calm(4);
    world.without("demo-0-3").pass();
    assertThat(ForeignNodes.told(world.view(), world.ledger(), world.now())).isEmpty();
  }
}
