package io.acko.bootstrap.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.WithControlPlane;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the Kubernetes node block list with the real scheduler. */
@WithControlPlane
class BlockListEndToEndTest {
  private static final String NAME = ClusterUnderLoad.NAME;

  private static String blocking(String nodes) {
    return ClusterUnderLoad.yaml("  size: 3\n", "  size: 3\n  k8sNodeBlockList: [" + nodes + "]\n");
  }

  /** Returns the Kubernetes node of each pod. */
  private static Map<String, String> nodesByPod(OperatorFixture rig) {
    TreeMap<String, String> nodesByPod = new TreeMap<>();
    rig.client
        .pods()
        .inNamespace(rig.namespace.name())
        .list()
        .getItems()
        .forEach(pod -> nodesByPod.put(pod.getMetadata().getName(), pod.getSpec().getNodeName()));
    return nodesByPod;
  }

  @Test
  @Tag("F131")
  void movesOnlyPodsOnBlockedNodes(ControlPlane controlPlane) throws InterruptedException {
    try (OperatorFixture rig = new OperatorFixture(controlPlane);
        ClusterUnderLoad cluster = ClusterUnderLoad.start(rig, ClusterUnderLoad.yaml())) {
      long written = cluster.writes.acknowledged();
      Map<String, String> before = nodesByPod(rig);
      String blocked = before.getOrDefault(NAME + "-0-1", "");

      cluster.change(blocking(blocked));
      rig.awaitStatus(NAME, "no pod on " + blocked, _ -> !nodesByPod(rig).containsValue(blocked));
      cluster.awaitConverged();

      assertThat(nodesByPod(rig)).hasSize(3).doesNotContainValue(blocked);
      before.forEach(
          (pod, node) ->
              assertThat(cluster.pods.recreations().get(pod))
                  .as(pod)
                  .isEqualTo(node.equals(blocked) ? 1 : 0));
      assertThat(cluster.pods.minAvailable()).isGreaterThanOrEqualTo(2);
      assertThat(rig.events("PodColdRestarted").getFirst().getMessage())
          .contains("NodeBlocked", blocked);
      cluster.assertServedThroughout(written);
      IdleAssertions.assertNoWrites(rig);
    }
  }
}
