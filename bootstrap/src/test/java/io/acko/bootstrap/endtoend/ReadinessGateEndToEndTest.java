package io.acko.bootstrap.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.WithControlPlane;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the pod readiness gate. */
@WithControlPlane
class ReadinessGateEndToEndTest {
  private static final String NAME = ClusterUnderLoad.NAME;
  private static final String GATE = "acko.io/aerospike-ready";
  private static final String ASKED = "  podSpec:\n    readinessGateEnabled: true\n";

  private static String gated() {
    return ClusterUnderLoad.yaml("  podSpec:\n", ASKED);
  }

  private static List<Pod> pods(OperatorFixture rig) {
    return rig.client.pods().inNamespace(rig.namespace.name()).list().getItems();
  }

  private static boolean holds(Pod pod) {
    return pod.getStatus().getConditions().stream()
        .filter(one -> one.getType().equals(GATE))
        .map(PodCondition::getStatus)
        .anyMatch("True"::equals);
  }

  @Test
  @Tag("F116")
  void setsReadinessGateAndIdlesWithoutWrites(ControlPlane controlPlane)
      throws InterruptedException {
    try (OperatorFixture rig = new OperatorFixture(controlPlane)) {
      rig.applyText(gated());
      rig.awaitPhase(NAME, "Completed");

      assertThat(pods(rig)).hasSize(3).allMatch(ReadinessGateEndToEndTest::holds);
      assertThat(pods(rig)).allMatch(PodWatch::isReady);
      rig.awaitStatus(
          NAME,
          "readiness gates in the status",
          _ -> rig.status(NAME, "pods", NAME + "-0-0", "readinessGateSatisfied").equals("true"));
      assertThat(rig.events("ReadinessGateSatisfied")).hasSizeGreaterThanOrEqualTo(3);
      IdleAssertions.assertNoWrites(rig);
    }
  }
}
