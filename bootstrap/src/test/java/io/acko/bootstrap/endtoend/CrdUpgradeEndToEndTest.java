package io.acko.bootstrap.endtoend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.WithControlPlane;
import io.acko.bootstrap.CliRunner;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Upgrades the first CRD version to the current one. It uses a separate API group, to leave other
 * tests' clusters alone.
 */
@WithControlPlane
class CrdUpgradeEndToEndTest {
  private static final Path FIRST =
      Path.of("src/test/resources/io/acko/bootstrap/given/first-definition.yaml");
  private static final String GROUP = "earlier.example";
  private static final String PROTECTED =
      "{\"spec\":{\"lifecycle\":{\"deletionProtection\":true}}}";

  @TempDir private Path folder;

  @Test
  void storedClusterSurvivesCrdUpgradeAndAcceptsNewFields(ControlPlane controlPlane)
      throws IOException, InterruptedException {
    Assumptions.assumeTrue(controlPlane.kubectl().isPresent());
    try (OperatorFixture rig = new OperatorFixture(controlPlane)) {
      try {
        applyCrd(rig, Files.readString(FIRST));
        Resource<GenericKubernetesResource> cluster = stored(rig);
        GenericKubernetesResource before = cluster.get();
        protect(cluster);
        assertThat(cluster.get().<Object>get("spec", "lifecycle"))
            .as("unknown field before the upgrade")
            .isNull();

        applyCrd(rig, new CliRunner().run("crds").out());

        GenericKubernetesResource after = cluster.get();
        assertThat(after.getMetadata().getUid()).isEqualTo(before.getMetadata().getUid());
        assertThat(after.<Object>get("spec")).isEqualTo(before.get("spec"));
        assertThat(after.<Object>get("status")).isEqualTo(before.get("status")).isNotNull();
        await("the new field")
            .atMost(OperatorFixture.TIMEOUT)
            .untilAsserted(
                () -> {
                  protect(cluster);
                  assertThat(cluster.get().<Object>get("spec", "lifecycle", "deletionProtection"))
                      .isEqualTo(true);
                });
      } finally {
        definition(rig, "aerospikeclusters").delete();
        definition(rig, "aerospikeclustertemplates").delete();
      }
    }
  }

  /** Applies the CRD as documented, without forcing conflicts. */
  private void applyCrd(OperatorFixture rig, String text) throws IOException, InterruptedException {
    Path file = Files.writeString(folder.resolve("definitions.yaml"), inGroup(text));
    ClusterCreationTest.kubectl(
        rig.controlPlane, rig, "apply", "--server-side", "-f", file.toString());
    OperatorFixture.awaitServed(rig.client, "aerospikeclusters." + GROUP);
  }

  private static Resource<CustomResourceDefinition> definition(OperatorFixture rig, String kind) {
    return rig.client.apiextensions().v1().customResourceDefinitions().withName(kind + "." + GROUP);
  }

  private static Resource<GenericKubernetesResource> stored(OperatorFixture rig) {
    GenericKubernetesResource desired =
        rig.client
            .getKubernetesSerialization()
            .unmarshal(inGroup(ClusterUnderLoad.yaml()), GenericKubernetesResource.class);
    desired.getMetadata().setNamespace(rig.namespace.name());
    Resource<GenericKubernetesResource> cluster =
        rig.client
            .genericKubernetesResources(GROUP + "/v1alpha1", "AerospikeCluster")
            .inNamespace(rig.namespace.name())
            .resource(desired);
    await("the API server to accept a cluster")
        .atMost(OperatorFixture.TIMEOUT)
        .ignoreExceptions()
        .until(() -> cluster.create() != null);
    cluster
        .subresource("status")
        .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"status\":{\"phase\":\"Completed\"}}");
    return cluster;
  }

  private static void protect(Resource<GenericKubernetesResource> cluster) {
    cluster.patch(PatchContext.of(PatchType.JSON_MERGE), PROTECTED);
  }

  private static String inGroup(String text) {
    return text.replace("acko.io", GROUP);
  }
}
