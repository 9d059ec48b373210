package io.acko.domain.policy.rollout;

import static io.acko.domain.policy.rollout.Operations.asked;
import static io.acko.domain.policy.rollout.Operations.comesBack;
import static io.acko.domain.policy.rollout.Operations.run;
import static io.acko.domain.policy.rollout.Operations.taken;
import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.TestCluster;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.OperationState.Stage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests an operation with every combination of lost status writes. */
@Tag("nightly")
class InterruptedOperationTest {
  private static final int RECONCILES = 7;

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void restartsEachPodOnceDespiteLostStatusWrites(int size) {
    for (int lost = 0; lost < 1 << RECONCILES; lost++) {
      TestCluster cluster = asked(size);
      List<String> order = new ArrayList<>();
      for (int reconcileRun = 0; reconcileRun < RECONCILES + 4 * size; reconcileRun++) {
        ClusterStatus before = cluster.status();
        boolean wasCompleted = reconcileRun > RECONCILES && run(cluster).stage() == Stage.COMPLETED;
        List<String> now = taken(cluster.later(Duration.ofSeconds(6)).reconcile());
        if ((lost >> reconcileRun & 1) == 1) {
          cluster.status(before);
        }
        order.addAll(now);
        int turn = order.size();
        now.forEach(pod -> comesBack(cluster, pod, "A" + turn));
        if (wasCompleted) {
          break; // One reconcile has seen the stored result, and no more writes are lost.
        }
      }
      assertThat(order)
          .as("statuses lost: %s", Integer.toBinaryString(lost))
          .containsExactlyInAnyOrderElementsOf(cluster.podNames());
      assertThat(run(cluster).stage()).isEqualTo(Stage.COMPLETED);
    }
  }
}
