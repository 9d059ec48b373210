package io.acko.adapters.kubernetes.write;

import io.acko.adapters.contracts.BackupClientContract;
import io.acko.adapters.contracts.ContractEnvironment;
import io.acko.adapters.crd.CustomResourceDefinitions;
import io.acko.adapters.kubernetes.ApiContractEnvironment;
import io.acko.adapters.kubernetes.client.KubernetesFailureMapper;
import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.WithControlPlane;
import io.acko.application.port.kubernetes.BackupClient;
import io.acko.domain.spec.BackupKind;
import java.util.List;
import org.junit.jupiter.api.AutoClose;

@WithControlPlane
class KubernetesBackupClientTest extends BackupClientContract {
  @AutoClose private final ApiContractEnvironment environment;

  KubernetesBackupClientTest(ControlPlane controlPlane) {
    environment = new ApiContractEnvironment(controlPlane);
    environment.install(CustomResourceDefinitions.BACKUPS, CustomResourceDefinitions.RESTORES);
    // The first list of a new CRD is answered with 429, which this client retries.
    for (BackupKind kind : List.of(BackupKind.BACKUP, BackupKind.RESTORE)) {
      environment.client().genericKubernetesResources(BackupKind.API_VERSION, kind.kind()).list();
    }
  }

  @Override
  protected ContractEnvironment environment() {
    return environment;
  }

  @Override
  protected BackupClient client() {
    return new KubernetesBackupClient(environment.api(), new KubernetesFailureMapper());
  }
}
