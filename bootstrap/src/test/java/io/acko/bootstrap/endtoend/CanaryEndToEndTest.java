package io.acko.bootstrap.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.WithControlPlane;
import io.acko.adapters.testkit.kubelet.PodHooks;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Tests a canary rolling restart under client load. */
@WithControlPlane
class CanaryEndToEndTest {
  private static final String NAME = ClusterUnderLoad.NAME;
  private static final Pattern COMMAND =
      Pattern.compile("kubectl annotate --overwrite -n (\\S+) asc (\\S+) (\\S+)=(\\S+)$");

  @Test
  void pausesAfterFirstPodUntilApproved(ControlPlane controlPlane) throws InterruptedException {
    try (OperatorFixture rig =
            OperatorFixture.withAcceleratedTiming(controlPlane, PodHooks.none());
        ClusterUnderLoad cluster = ClusterUnderLoad.start(rig, yaml("aerospike:ce-8.1.1.1"))) {
      long written = cluster.writes.acknowledged();

      cluster.change(yaml("aerospike:ce-8.1.2.0"));
      await("the pause after the first pod")
          .atMost(OperatorFixture.TIMEOUT)
          .until(
              () -> rig.condition(NAME, "DisruptionBlocked").equals("True/AwaitingCanaryApproval"));
      IdleAssertions.assertNoWrites(rig);
      assertThat(cluster.pods.recreations())
          .isEqualTo(Map.of("memory-3-0-0", 0, "memory-3-0-1", 0, "memory-3-0-2", 1));

      Matcher command = COMMAND.matcher(rig.message(NAME, "DisruptionBlocked"));
      assertThat(command.find()).isTrue();
      assertThat(command.group(1)).isEqualTo(rig.namespace.name());
      annotate(rig, command.group(2), command.group(3), command.group(4));
      cluster.awaitConverged();

      assertThat(cluster.pods.recreations())
          .isEqualTo(Map.of("memory-3-0-0", 1, "memory-3-0-1", 1, "memory-3-0-2", 1));
      assertThat(rig.condition(NAME, "DisruptionBlocked")).isEmpty();
      cluster.assertServedThroughout(written);
    }
  }

  private static void annotate(OperatorFixture rig, String cluster, String key, String value) {
    rig.clusters()
        .inNamespace(rig.namespace.name())
        .withName(cluster)
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            "{\"metadata\":{\"annotations\":{\"" + key + "\":\"" + value + "\"}}}");
  }

  private static String yaml(String image) {
    return ClusterUnderLoad.yaml(
        "  size: 3\n", "  size: 3\n  lifecycle: {canary: true}\n", "aerospike:ce-8.1.1.1", image);
  }
}
