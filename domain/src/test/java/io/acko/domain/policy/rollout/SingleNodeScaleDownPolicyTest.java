package io.acko.domain.policy.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.TestCluster;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.spec.ObjectKind;
import io.acko.domain.status.Reason;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class SingleNodeScaleDownPolicyTest {
  private final SingleNodeScaleDownPolicy policy = new SingleNodeScaleDownPolicy();

  private static TestCluster shrinking(int from) {
    TestCluster cluster = TestCluster.stable(from);
    cluster.reconcile();
    return cluster.withUnappliedSpec(TestCluster.spec(1));
  }

  @Test
  void removesSecondPodBeforeLoweringTheReplicationFactor() {
    TestCluster cluster = shrinking(2);
    List<WriteStep> steps = new ArrayList<>();
    for (int i = 0; i < 3 && steps.stream().noneMatch(WriteStep.Scale.class::isInstance); i++) {
      steps.addAll(cluster.later(Duration.ofSeconds(10)).reconcile().plan().steps());
    }

    assertThat(steps)
        .anyMatch(WriteStep.Scale.class::isInstance)
        .noneMatch(WriteStep.SendInfoCommands.class::isInstance)
        .noneMatch(step -> step.target().kind() == ObjectKind.CONFIG_MAP);
  }

  @Test
  void keepsTheFactorUntilTheRemovedPodIsGone() {
    TestCluster cluster = shrinking(2).replicas("demo-0", 1);
    assertThat(policy.evaluate(cluster.context())).isInstanceOf(PolicyResult.Wait.class);

    assertThat(policy.evaluate(cluster.without("demo-0-1").context()))
        .isInstanceOf(PolicyResult.InSync.class);
  }

  @Test
  void asksForTwoPodsFirstInLargerCluster() {
    TestCluster cluster = shrinking(3);

    assertThat(cluster.reconcile().plan().steps()).isEmpty();
    assertThat(cluster.status().phaseReason()).contains("Ready with two pods");
  }

  @Test
  void saysHowACorrectedSpecReachesThePodThatStays() {
    TestCluster cluster = shrinking(2);
    cluster.pod("demo-0-0").down("ImagePullBackOff");
    cluster.joined("5EEE").reconcile();
    cluster.reconcile();

    assertThat(cluster.status().problem(Reason.POD_NOT_READY).orElseThrow().action())
        .contains("return to size 2");
  }
}
