package io.acko.bootstrap.endtoend;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.WithControlPlane;
import io.acko.bootstrap.endtoend.AckoCluster.Feature;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import org.junit.jupiter.api.Test;

/** Deletes a protected cluster while no webhook is installed. */
@WithControlPlane
class DeletionProtectionEndToEndTest {
  private static final AckoCluster KEPT =
      new AckoCluster(
          "kept", Map.of(0, 2), "lifecycle: {deletionProtection: true}\n", Set.of(Feature.PVC));

  @Test
  void keepsPodsAndPvcsUntilProtectionIsRemoved(ControlPlane controlPlane)
      throws InterruptedException {
    try (OperatorFixture rig = new OperatorFixture(controlPlane)) {
      String space = rig.namespace.name();
      rig.applyText(KEPT.spec(15_000));
      rig.awaitPhase("kept", "Completed");
      SortedMap<String, String> before = ObjectUids.of(rig, space);

      rig.clusters().inNamespace(space).withName("kept").delete();
      rig.awaitPhase("kept", "Deleting");
      IdleAssertions.assertNoWrites(rig);
      assertThat(ObjectUids.of(rig, space)).isEqualTo(before);
      assertThat(rig.status("kept", "phaseReason")).contains("spec.lifecycle.deletionProtection");

      rig.clusters()
          .inNamespace(space)
          .withName("kept")
          .patch(
              PatchContext.of(PatchType.JSON_MERGE),
              "{\"spec\":{\"lifecycle\":{\"deletionProtection\":false}}}");
      rig.awaitGone("kept");
      assertThat(rig.client.persistentVolumeClaims().inNamespace(space).list().getItems())
          .isEmpty();
    }
  }
}
