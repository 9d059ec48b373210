package io.acko.bootstrap.endtoend;

import static io.acko.bootstrap.endtoend.ClusterUnderLoad.NAME;
import static io.acko.bootstrap.endtoend.ClusterUnderLoad.yaml;
import static io.acko.bootstrap.endtoend.WebhookFixture.errorOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.testkit.controlplane.AuditEntry;
import io.acko.adapters.testkit.controlplane.AuditLog;
import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.WithControlPlane;
import io.acko.adapters.testkit.kubelet.PodHooks;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A short check of the operator and the webhook on a real API server. */
@WithControlPlane
class SmokeTest {
  private static final String NEW_IMAGE = "docker.io/library/aerospike:ce-8.2.0.3";

  @Test
  @Tag("B115")
  void opensTheBreakerForAnInvalidSpecAndRollsOutItsCorrection(ControlPlane controlPlane)
      throws InterruptedException {
    try (OperatorFixture rig =
            OperatorFixture.withAcceleratedTiming(controlPlane, PodHooks.none());
        ClusterUnderLoad cluster = ClusterUnderLoad.start(rig, yaml())) {
      long written = cluster.writes.acknowledged();

      cluster.change(yaml("    service:\n", "    xdr: {}\n    service:\n"));
      rig.awaitPhase(NAME, "BackoffActive");

      assertThat(rig.condition(NAME, "CircuitBreakerOpen")).isEqualTo("True/PermanentError");
      assertThat(rig.events("PermanentError")).hasSize(1);
      assertThat(rig.podNames()).hasSize(3);

      AuditLog.Mark begin = controlPlane.auditLog().mark();
      cluster.change(yaml("docker.io/library/aerospike:ce-8.2.0.2", NEW_IMAGE));
      cluster.awaitConverged();

      assertThat(rig.condition(NAME, "CircuitBreakerOpen")).isEqualTo("False/Closed");
      assertThat(cluster.pods.recreations().values()).containsExactly(1, 1, 1);
      assertThat(cluster.pods.minAvailable()).isEqualTo(2);
      assertThat(rig.client.pods().inNamespace(rig.namespace.name()).list().getItems())
          .extracting(pod -> pod.getSpec().getContainers().getFirst().getImage())
          .containsOnly(NEW_IMAGE);
      assertThat(rig.writes(begin))
          .filteredOn(AuditEntry::isPodRemoval)
          .extracting(AuditEntry::name)
          .containsExactly("memory-3-0-2", "memory-3-0-1", "memory-3-0-0");
      cluster.assertServedThroughout(written);
    }
  }

  @Test
  void webhookDeniesInvalidSpecWithRuleMessage(ControlPlane controlPlane) {
    try (WebhookFixture rig = WebhookFixture.running(controlPlane)) {
      assertThat(errorOf(() -> rig.dryRun(rig.sample("good")))).isEmpty();
      assertThat(
              errorOf(
                  () ->
                      rig.dryRun(
                          rig.sample("bad", "replication-factor: 2", "replication-factor: 4"))))
          .contains("denied the request")
          .contains("replication-factor")
          .contains("spec.aerospikeConfig.namespaces[0]");
      assertThat(
              errorOf(
                  () ->
                      rig.dryRun(
                          rig.sample(
                              "bad",
                              "docker.io/library/aerospike:ce-8.2.0.2",
                              "aerospike/aerospike-server-enterprise:8"))))
          .contains("spec.image");
    }
  }
}
