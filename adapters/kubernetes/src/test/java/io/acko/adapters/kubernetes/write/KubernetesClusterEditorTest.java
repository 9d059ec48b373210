package io.acko.adapters.kubernetes.write;

import io.acko.adapters.kubernetes.ApiContractWorld;
import io.acko.adapters.kubernetes.client.KubernetesFailureMapper;
import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.WithControlPlane;
import io.acko.application.port.ContractWorld;
import io.acko.application.port.kubernetes.ClusterEditor;
import io.acko.application.port.kubernetes.ClusterEditorContract;
import org.junit.jupiter.api.AutoClose;

@WithControlPlane
class KubernetesClusterEditorTest extends ClusterEditorContract {
  @AutoClose private final ApiContractWorld world;

  KubernetesClusterEditorTest(ControlPlane controlPlane) {
    world = new ApiContractWorld(controlPlane);
  }

  @Override
  protected ContractWorld world() {
    return world;
  }

  @Override
  protected ClusterEditor editor() {
    return new KubernetesClusterEditor(world.api(), new KubernetesFailureMapper());
  }
}
