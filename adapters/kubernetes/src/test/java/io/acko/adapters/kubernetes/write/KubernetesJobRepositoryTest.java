package io.acko.adapters.kubernetes.write;

import static org.awaitility.Awaitility.await;

import io.acko.adapters.contracts.JobRepositoryContract;
import io.acko.adapters.kubernetes.ApiContractEnvironment;
import io.acko.adapters.kubernetes.client.KubernetesFailureMapper;
import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.WithControlPlane;
import io.acko.application.port.kubernetes.JobRepository;
import io.acko.domain.backup.job.BackupJob;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.spec.ObjectKind;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AutoClose;

@WithControlPlane
class KubernetesJobRepositoryTest extends JobRepositoryContract {
  @AutoClose private final ApiContractEnvironment environment;
  private final ClusterResource owner;

  KubernetesJobRepositoryTest(ControlPlane controlPlane) {
    environment = new ApiContractEnvironment(controlPlane);
    owner = environment.createCluster();
  }

  @Override
  protected JobRepository repository() {
    return new KubernetesJobRepository(environment.api(), new KubernetesFailureMapper(), "acko");
  }

  @Override
  protected BackupJob.Owner owner() {
    return new BackupJob.Owner(
        ObjectKind.AEROSPIKE_CLUSTER.kind(), owner.key().name(), owner.uid());
  }

  @Override
  protected String namespace() {
    return environment.namespace();
  }

  @Override
  protected void eventually(BooleanSupplier condition) {
    await().atMost(Duration.ofMinutes(2)).until(condition::getAsBoolean);
  }
}
