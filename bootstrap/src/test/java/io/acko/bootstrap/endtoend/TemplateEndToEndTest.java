package io.acko.bootstrap.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.acko.adapters.testkit.controlplane.AuditLog;
import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.WithControlPlane;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests a templated cluster with the API server's real pruning and defaulting. */
@WithControlPlane
class TemplateEndToEndTest {
  private static final String NAME = "templated";

  @Test
  void waitsForTemplateAndKeepsSnapshotUntilResync(ControlPlane controlPlane)
      throws IOException, InterruptedException {
    try (OperatorFixture rig = new OperatorFixture(controlPlane)) {
      String[] documents = Files.readString(Path.of("samples/templated.yaml")).split("---\n", -1);
      String own = rig.namespace.name() + "-small";
      rig.applyText(documents[1].replace("small-memory", own));
      rig.awaitStatus(NAME, "a wait reason", r -> r.status(NAME, "phaseReason").contains(own));
      assertThat(rig.podNames()).isEmpty();

      GenericKubernetesResource template = template(rig, documents[0].replace("small-memory", own));
      rig.client.resource(template).create();
      try {
        rig.awaitPhase(NAME, "Completed");
        assertThat(rig.status(NAME, "health")).isEqualTo("3/3");
        assertThat(
                rig.clusters()
                    .inNamespace(rig.namespace.name())
                    .withName(NAME)
                    .scale()
                    .getStatus()
                    .getReplicas())
            .as("the scale subresource of a cluster that its template sizes")
            .isEqualTo(3);
        assertThat(conf(rig)).contains("cgroup-mem-tracking true").contains("replication-factor 2");
        assertThat(rig.status(NAME, "templateSnapshot", "synced")).isEqualTo("true");
        assertIdle(controlPlane, rig);

        patch(rig, own, "{\"spec\":{\"aerospikeConfig\":{\"service\":{\"proto-fd-max\":13000}}}}");
        rig.awaitStatus(
            NAME,
            "an outdated snapshot",
            r -> r.status(NAME, "templateSnapshot", "synced").equals("false"));
        assertThat(conf(rig)).doesNotContain("proto-fd-max 13000");
        assertIdle(controlPlane, rig);

        requestResync(rig);
        await("the new snapshot in the ConfigMap")
            .atMost(OperatorFixture.TIMEOUT)
            .until(() -> conf(rig).contains("proto-fd-max 13000"));
        await("removal of the resync annotation")
            .atMost(OperatorFixture.TIMEOUT)
            .until(() -> !annotations(rig).containsKey("acko.io/resync-template"));
        rig.awaitPhase(NAME, "Completed");
        assertThat(rig.status(NAME, "templateSnapshot", "synced")).isEqualTo("true");
        assertIdle(controlPlane, rig);
      } finally {
        rig.client.resource(template).delete();
      }
    }
  }

  private static GenericKubernetesResource template(OperatorFixture rig, String yaml) {
    return rig.client.getKubernetesSerialization().unmarshal(yaml, GenericKubernetesResource.class);
  }

  private static void patch(OperatorFixture rig, String name, String patch) {
    rig.client
        .genericKubernetesResources("acko.io/v1alpha1", "AerospikeClusterTemplate")
        .withName(name)
        .patch(PatchContext.of(PatchType.JSON_MERGE), patch);
  }

  private static void requestResync(OperatorFixture rig) {
    rig.clusters()
        .inNamespace(rig.namespace.name())
        .withName(NAME)
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            "{\"metadata\":{\"annotations\":{\"acko.io/resync-template\":\"true\"}}}");
  }

  private static Map<String, String> annotations(OperatorFixture rig) {
    Map<String, String> annotations = rig.cluster(NAME).getMetadata().getAnnotations();
    return annotations == null ? Map.of() : annotations;
  }

  private static String conf(OperatorFixture rig) {
    return rig.client
        .configMaps()
        .inNamespace(rig.namespace.name())
        .withName(NAME + "-0-config")
        .get()
        .getData()
        .get("aerospike.conf");
  }

  /** The snapshot must survive the status round trip, or every reconcile would write a new one. */
  private static void assertIdle(ControlPlane controlPlane, OperatorFixture rig)
      throws InterruptedException {
    await("the PDB to allow evictions after the stability window")
        .atMost(OperatorFixture.TIMEOUT)
        .until(() -> rig.allowsEviction(NAME));
    IdleAssertions.advance(rig, 4); // past the debounced status update
    AuditLog.Mark quiet = controlPlane.auditLog().mark();
    IdleAssertions.advance(rig, 4);
    assertThat(rig.writes(quiet)).isEqualTo(List.of());
  }
}
