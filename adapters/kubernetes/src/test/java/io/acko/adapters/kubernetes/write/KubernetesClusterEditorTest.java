package io.acko.adapters.kubernetes.write;

import io.acko.adapters.contracts.ClusterEditorContract;
import io.acko.adapters.contracts.ContractEnvironment;
import io.acko.adapters.kubernetes.ApiContractEnvironment;
import io.acko.adapters.kubernetes.client.KubernetesFailureMapper;
import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.WithControlPlane;
import io.acko.application.port.kubernetes.ClusterEditor;
import org.junit.jupiter.api.AutoClose;

@WithControlPlane
class KubernetesClusterEditorTest extends ClusterEditorContract {
  @AutoClose private final ApiContractEnvironment environment;

  KubernetesClusterEditorTest(ControlPlane controlPlane) {
    environment = new ApiContractEnvironment(controlPlane);
  }

  @Override
  protected ContractEnvironment environment() {
    return environment;
  }

  @Override
  protected ClusterEditor editor() {
    return new KubernetesClusterEditor(environment.api(), new KubernetesFailureMapper());
  }
}
