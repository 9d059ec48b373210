package io.acko.adapters.kubernetes.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.kubernetes.ApiContractWorld;
import io.acko.adapters.kubernetes.client.KubernetesFailureMapper;
import io.acko.adapters.kubernetes.client.SingleRequest;
import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.WithControlPlane;
import io.acko.application.port.ContractWorld;
import io.acko.application.port.kubernetes.UnwatchedResourceReader;
import io.acko.application.port.kubernetes.UnwatchedResourceReaderContract;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.observation.ObjectLookup;
import io.acko.domain.observation.UnwatchedResourceQuery;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

@WithControlPlane
class KubernetesUnwatchedResourceReaderTest extends UnwatchedResourceReaderContract {
  @AutoClose private final ApiContractWorld world;

  KubernetesUnwatchedResourceReaderTest(ControlPlane controlPlane) {
    world = new ApiContractWorld(controlPlane);
  }

  @Override
  protected ContractWorld world() {
    return world;
  }

  @Override
  protected UnwatchedResourceReader surveyor() {
    return new KubernetesUnwatchedResourceReader(
        world.api(), new SingleRequest(world.api(), new KubernetesFailureMapper()));
  }

  @Test
  void reportsMissingCrdAsUnknownKind() {
    ClusterResource cluster = world.createCluster();
    var ref = cluster.names().serviceMonitor();

    assertThat(
            surveyor()
                .survey(
                    cluster.key(),
                    new UnwatchedResourceQuery(new TreeSet<>(List.of(ref)), false, new TreeSet<>()))
                .of(ref))
        .isEqualTo(new ObjectLookup.KindUnknown());
  }
}
