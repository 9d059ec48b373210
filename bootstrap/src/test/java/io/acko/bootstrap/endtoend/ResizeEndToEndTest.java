package io.acko.bootstrap.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.WithControlPlane;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Resizes pods through a real API server, with the operator's own permissions. */
@WithControlPlane
class ResizeEndToEndTest {
  @Test
  void moreMemoryReachesTheRunningPods(ControlPlane controlPlane) {
    try (OperatorFixture rig = new OperatorFixture(controlPlane)) {
      rig.applyText(ClusterUnderLoad.yaml());
      ClusterUnderLoad.awaitConverged(rig);
      List<String> before = pods(rig).stream().map(pod -> pod.getMetadata().getUid()).toList();

      rig.applyText(ClusterUnderLoad.yaml("limits: {memory: 2Gi}", "limits: {memory: 3Gi}"));
      ClusterUnderLoad.awaitConverged(rig);

      assertThat(pods(rig))
          .filteredOn(pod -> before.contains(pod.getMetadata().getUid()))
          .extracting(ResizeEndToEndTest::memoryLimit)
          .containsExactly("3Gi", "3Gi", "3Gi");
    }
  }

  private static List<Pod> pods(OperatorFixture rig) {
    return rig.client.pods().inNamespace(rig.namespace.name()).list().getItems();
  }

  private static String memoryLimit(Pod pod) {
    return String.valueOf(
        pod.getSpec().getContainers().getFirst().getResources().getLimits().get("memory"));
  }
}
