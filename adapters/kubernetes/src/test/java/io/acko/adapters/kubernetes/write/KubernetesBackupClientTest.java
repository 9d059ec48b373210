package io.acko.adapters.kubernetes.write;

import io.acko.adapters.kubernetes.ApiContractEnvironment;
import io.acko.adapters.kubernetes.client.KubernetesFailureMapper;
import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.WithControlPlane;
import io.acko.application.port.ContractEnvironment;
import io.acko.application.port.kubernetes.BackupClient;
import io.acko.application.port.kubernetes.BackupClientContract;
import org.junit.jupiter.api.AutoClose;

@WithControlPlane
class KubernetesBackupClientTest extends BackupClientContract {
  @AutoClose private final ApiContractEnvironment world;

  KubernetesBackupClientTest(ControlPlane controlPlane) {
    world = new ApiContractEnvironment(controlPlane);
  }

  @Override
  protected ContractEnvironment world() {
    return world;
  }

  @Override
  protected BackupClient client() {
    return new KubernetesBackupClient(world.api(), new KubernetesFailureMapper());
  }
}
