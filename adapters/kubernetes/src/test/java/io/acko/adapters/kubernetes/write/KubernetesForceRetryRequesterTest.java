package io.acko.adapters.kubernetes.write;

import io.acko.adapters.contracts.ContractEnvironment;
import io.acko.adapters.contracts.ForceRetryRequesterContract;
import io.acko.adapters.kubernetes.ApiContractEnvironment;
import io.acko.adapters.kubernetes.client.KubernetesFailureMapper;
import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.WithControlPlane;
import io.acko.application.port.kubernetes.ForceRetryRequester;
import org.junit.jupiter.api.AutoClose;

@WithControlPlane
class KubernetesForceRetryRequesterTest extends ForceRetryRequesterContract {
  @AutoClose private final ApiContractEnvironment environment;

  KubernetesForceRetryRequesterTest(ControlPlane controlPlane) {
    environment = new ApiContractEnvironment(controlPlane);
  }

  @Override
  protected ContractEnvironment environment() {
    return environment;
  }

  @Override
  protected ForceRetryRequester annotator() {
    return new KubernetesForceRetryRequester(environment.api(), new KubernetesFailureMapper());
  }
}
