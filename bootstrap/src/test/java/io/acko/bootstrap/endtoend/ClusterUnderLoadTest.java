package io.acko.bootstrap.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.WithControlPlane;
import io.acko.adapters.testkit.kubelet.PodHooks;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** Proves that the tests which use {@link ClusterUnderLoad} can detect data loss. */
@WithControlPlane
class ClusterUnderLoadTest {

  @Test
  void detectsDataLossWhenTwoNodesStopTogether(ControlPlane controlPlane)
      throws InterruptedException {
    try (OperatorFixture rig = OperatorFixture.withRealisticTiming(controlPlane, PodHooks.none());
        ClusterUnderLoad cluster = ClusterUnderLoad.start(rig, ClusterUnderLoad.yaml());
        StabilityRecorder rest = new StabilityRecorder(rig, 3)) {
      rest.awaitAfter(Instant.MIN);
      Instant before = Instant.now();

      rig.machines.kubelet().crash(rig.namespace.name(), "memory-3-0-0");
      rig.machines.kubelet().crash(rig.namespace.name(), "memory-3-0-1");
      rest.awaitAfter(before);

      assertThat(cluster.pods.minAvailable()).isLessThanOrEqualTo(1);
      assertThatThrownBy(cluster.writes::assertNothingLost)
          .hasMessageContaining("acknowledged and lost");
    }
  }
}
