package io.acko.bootstrap.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.testkit.aerospike.ServerBehaviour;
import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.WithControlPlane;
import io.acko.adapters.testkit.kubelet.PodHooks;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/**
 * A change that prevents pods from starting affects no pod, or one without the preflight. It loses
 * no data and can be reverted.
 */
@WithControlPlane
class FailedRolloutTest {
  private static final String LAST_WORDS =
      "CRITICAL (config): invalid value 424242 for proto-fd-max";
  private static final String GOOD_IMAGE = "aerospike:ce-8.1.1.1";
  private static final String NO_IMAGE = "aerospike:ce-8.1.9.9";

  /** Long enough for the safety checks to approve two more restarts, if they were going to. */
  private static final long A_WHILE_MILLIS = 4_000;

  private static final PodHooks HOOKS =
      new PodHooks(
          _ -> new ServerBehaviour.Normal(),
          conf -> conf.contains("424242") ? Optional.of(LAST_WORDS) : Optional.empty(),
          image -> !image.equals(NO_IMAGE));

  @Test
  void invalidValueStopsAtFirstPodAndRecoversOnRevert(ControlPlane controlPlane)
      throws InterruptedException {
    stopsAndHeals(
        controlPlane,
        ClusterUnderLoad.yaml("    service:\n", "    service:\n      proto-fd-max: 424242\n"),
        LAST_WORDS);
  }

  @Test
  void missingImageStopsAtFirstPodAndRecoversOnRevert(ControlPlane controlPlane)
      throws InterruptedException {
    stopsAndHeals(controlPlane, ClusterUnderLoad.yaml(GOOD_IMAGE, NO_IMAGE), NO_IMAGE);
  }

  @Test
  void preflightKeepsInvalidValueFromEveryPod(ControlPlane controlPlane)
      throws InterruptedException {
    try (OperatorFixture rig = OperatorFixture.withAcceleratedTiming(controlPlane, HOOKS);
        ClusterUnderLoad cluster = ClusterUnderLoad.start(rig, ClusterUnderLoad.yaml())) {
      cluster.change(
          ClusterUnderLoad.yaml("    service:\n", "    service:\n      proto-fd-max: 424242\n"));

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

  private static void stopsAndHeals(ControlPlane controlPlane, String bad, String why)
      throws InterruptedException {
    try (OperatorFixture rig = OperatorFixture.withAcceleratedTiming(controlPlane, HOOKS);
        ClusterUnderLoad cluster = ClusterUnderLoad.start(rig, ClusterUnderLoad.yaml())) {
      long written = cluster.writes.acknowledged();

      cluster.change(bad.replace("\nspec:\n", "\nspec:\n  lifecycle: {preflight: false}\n"));

      rig.awaitStatus(
          ClusterUnderLoad.NAME,
          "a stopped rolling restart",
          r ->
              r.condition(ClusterUnderLoad.NAME, "DisruptionBlocked").equals("True/RestartFailed"));
      Thread.sleep(A_WHILE_MILLIS);
      assertThat(cluster.pods.recreations())
          .isEqualTo(Map.of("memory-3-0-0", 0, "memory-3-0-1", 0, "memory-3-0-2", 1));
      assertThat(cluster.pods.minAvailable()).isEqualTo(2);
      assertThat(rig.message(ClusterUnderLoad.NAME, "DisruptionBlocked"))
          .contains("memory-3-0-2")
          .contains(why);
      assertThat(rig.condition(ClusterUnderLoad.NAME, "Ready")).startsWith("False/");
      cluster.assertServedThroughout(written);
      written = cluster.writes.acknowledged();

      rig.applyText(ClusterUnderLoad.yaml());
      cluster.awaitConverged();

      assertThat(cluster.pods.recreations())
          .describedAs("only the failed pod is recreated")
          .isEqualTo(Map.of("memory-3-0-0", 0, "memory-3-0-1", 0, "memory-3-0-2", 2));
      assertThat(rig.condition(ClusterUnderLoad.NAME, "DisruptionBlocked")).isEmpty();
      cluster.assertServedThroughout(written);
    }
  }
}
