package io.acko.bootstrap.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.testkit.aerospike.ServerBehaviour;
import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.WithControlPlane;
import io.acko.adapters.testkit.kubelet.PodHooks;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The preflight reads the server's error from a real pod status, before any pod is restarted. */
@WithControlPlane
class FailedRolloutTest {
  private static final String LAST_WORDS =
      "line 4 :: proto-fd-max must be >= 1024 and <= 400000, not 424242";

  private static final PodHooks HOOKS =
      new PodHooks(
          _ -> new ServerBehaviour.Normal(),
          conf -> conf.contains("424242") ? Optional.of(LAST_WORDS) : Optional.empty(),
          _ -> true);

  @Test
  void preflightKeepsInvalidValueFromEveryPod(ControlPlane controlPlane)
      throws InterruptedException {
    try (OperatorFixture rig = OperatorFixture.withAcceleratedTiming(controlPlane, HOOKS);
        ClusterUnderLoad cluster = ClusterUnderLoad.start(rig, ClusterUnderLoad.yaml())) {
      cluster.change(
          ClusterUnderLoad.yaml(
              "  size: 3\n",
              "  size: 3\n  enableDynamicConfigUpdate: false\n",
              "    service:\n",
              "    service:\n      proto-fd-max: 424242\n"));

      rig.awaitStatus(
          ClusterUnderLoad.NAME,
          "a failed preflight whose pod is deleted",
          r ->
              r.condition(ClusterUnderLoad.NAME, "Stalled").equals("True/PermanentError")
                  && r.podNames().size() == 3);

      assertThat(rig.message(ClusterUnderLoad.NAME, "Stalled")).contains("Preflight", LAST_WORDS);
      assertThat(cluster.pods.recreations().values()).containsExactly(0, 0, 0);
    }
  }
}
