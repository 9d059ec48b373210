package io.acko.adapters.kubernetes.write;

import io.acko.adapters.contracts.ContractEnvironment;
import io.acko.adapters.contracts.StatusWriterContract;
import io.acko.adapters.kubernetes.ApiContractEnvironment;
import io.acko.adapters.kubernetes.client.KubernetesFailureMapper;
import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.WithControlPlane;
import io.acko.application.port.kubernetes.StatusWriter;
import org.junit.jupiter.api.AutoClose;

@WithControlPlane
class KubernetesStatusWriterTest extends StatusWriterContract {
  @AutoClose private final ApiContractEnvironment environment;

  KubernetesStatusWriterTest(ControlPlane controlPlane) {
    environment = new ApiContractEnvironment(controlPlane);
  }

  @Override
  protected ContractEnvironment environment() {
    return environment;
  }

  @Override
  protected StatusWriter writer() {
    return new KubernetesStatusWriter(environment.api(), new KubernetesFailureMapper(), "acko");
  }
}
