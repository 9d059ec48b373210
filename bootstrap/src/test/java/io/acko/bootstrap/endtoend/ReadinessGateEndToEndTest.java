package io.acko.bootstrap.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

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

  private static String gated(String... more) {
    String yaml = ClusterUnderLoad.yaml("  podSpec:\n", ASKED);
    for (int i = 0; i < more.length; i += 2) {
      assertThat(yaml).contains(more[i]);
      yaml = yaml.replace(more[i], more[i + 1]);
    }
    return yaml;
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

  @Test
  @Tag("F010")
  void enablingReadinessGateRestartsPodsWithoutDataLoss(ControlPlane controlPlane)
      throws InterruptedException {
    try (OperatorFixture rig = new OperatorFixture(controlPlane);
        ClusterUnderLoad cluster = ClusterUnderLoad.start(rig, ClusterUnderLoad.yaml())) {
      long before = cluster.writes.acknowledged();
      cluster.change(gated());
      cluster.awaitConverged();

      assertThat(cluster.pods.recreations().values()).containsOnly(1);
      assertThat(cluster.pods.minAvailable()).isGreaterThanOrEqualTo(2);
      assertThat(pods(rig)).hasSize(3).allMatch(ReadinessGateEndToEndTest::holds);
      cluster.assertServedThroughout(before);
    }
  }

  @Test
  @Tag("F117")
  void recreatedPodBecomesReadyWhilePausedOrBreakerOpen(ControlPlane controlPlane) {
    try (OperatorFixture rig = new OperatorFixture(controlPlane)) {
      rig.applyText(gated());
      rig.awaitPhase(NAME, "Completed");

      rig.applyText(gated("  size: 3\n", "  size: 3\n  paused: true\n"));
      rig.awaitPhase(NAME, "Paused");
      comesBack(rig);

      rig.applyText(gated("    service:\n", "    xdr: {}\n    service:\n"));
      rig.awaitPhase(NAME, "BackoffActive");
      comesBack(rig);

      rig.applyText(gated());
      rig.awaitPhase(NAME, "Completed");
    }
  }

  private static void comesBack(OperatorFixture rig) {
    var pod = rig.client.pods().inNamespace(rig.namespace.name()).withName(NAME + "-0-1");
    String uid = pod.get().getMetadata().getUid();
    pod.withGracePeriod(1).delete();
    await("a ready replacement pod")
        .atMost(OperatorFixture.TIMEOUT)
        .until(
            () -> {
              Pod now = pod.get();
              return now != null
                  && !now.getMetadata().getUid().equals(uid)
                  && now.getMetadata().getDeletionTimestamp() == null
                  && holds(now)
                  && PodWatch.isReady(now);
            });
  }
}
