package io.acko.domain.policy.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.TestCluster;
import io.acko.domain.aerospike.info.AdminCommand;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.plan.WriteStep;
import io.acko.domain.policy.PolicyResult;
import io.acko.domain.policy.ReconcileContext;
import org.junit.jupiter.api.Test;

class EvictionCutoffPolicyTest {
  private static final String FAR_AHEAD = "999999999";

  @Test
  void removesTheCutoffBeforeAScaleUp() {
    assertThat(evaluate(FAR_AHEAD, 4))
        .isInstanceOfSatisfying(
            PolicyResult.Apply.class,
            apply ->
                assertThat(apply.steps())
                    .singleElement()
                    .isInstanceOfSatisfying(
                        WriteStep.SendInfoCommands.class,
                        step ->
                            assertThat(step.commands())
                                .containsExactly(new AdminCommand.EvictionReset("test"))));
  }

  @Test
  void leavesTheCutoffIfItHasPassedOrNoPodIsAdded() {
    assertThat(evaluate("1", 4)).isInstanceOf(PolicyResult.InSync.class);
    assertThat(evaluate(FAR_AHEAD, 3)).isInstanceOf(PolicyResult.InSync.class);
  }

  private static PolicyResult evaluate(String cutoff, int size) {
    TestCluster cluster = TestCluster.stable(3);
    cluster
        .podNames()
        .forEach(
            pod -> cluster.pod(pod).responses().set("namespace/test/smd_evict_void_time", cutoff));
    ObservedCluster running = cluster.observed();
    ObservedCluster edited =
        running.withResource(running.resource().withSpec(TestCluster.spec(size).document()));
    return new EvictionCutoffPolicy().evaluate(new ReconcileContext(edited, cluster.now()));
  }
}
