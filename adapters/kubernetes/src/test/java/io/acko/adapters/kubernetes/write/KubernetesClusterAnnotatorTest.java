package io.acko.adapters.kubernetes.write;

import io.acko.adapters.kubernetes.ApiContractEnvironment;
import io.acko.adapters.kubernetes.client.KubernetesFailureMapper;
import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.WithControlPlane;
import io.acko.application.port.ContractEnvironment;
import io.acko.application.port.kubernetes.ClusterAnnotator;
import io.acko.application.port.kubernetes.ClusterAnnotatorContract;
import org.junit.jupiter.api.AutoClose;

@WithControlPlane
class KubernetesClusterAnnotatorTest extends ClusterAnnotatorContract {
  @AutoClose private final ApiContractEnvironment world;

  KubernetesClusterAnnotatorTest(ControlPlane controlPlane) {
    world = new ApiContractEnvironment(controlPlane);
  }

  @Override
  protected ContractEnvironment world() {
    return world;
  }

  @Override
  protected ClusterAnnotator annotator() {
    return new KubernetesClusterAnnotator(world.api(), new KubernetesFailureMapper());
  }
}
