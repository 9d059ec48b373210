package io.acko.adapters.kubernetes.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.contracts.ClusterReaderContract;
import io.acko.adapters.contracts.ContractEnvironment;
import io.acko.adapters.kubernetes.ApiContractEnvironment;
import io.acko.adapters.kubernetes.client.KubernetesFailureMapper;
import io.acko.adapters.kubernetes.client.RestClient;
import io.acko.adapters.kubernetes.client.UncachedReader;
import io.acko.adapters.kubernetes.write.KubernetesEventRecorder;
import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.WithControlPlane;
import io.acko.application.port.kubernetes.ClusterReader;
import io.acko.application.port.kubernetes.EventRecorder;
import io.acko.domain.failure.ReadResult;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.plan.ClusterEvent;
import io.acko.domain.spec.ClusterKey;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

@WithControlPlane
class KubernetesClusterReaderTest extends ClusterReaderContract {
  @AutoClose private final ApiContractEnvironment environment;

  KubernetesClusterReaderTest(ControlPlane controlPlane) {
    environment = new ApiContractEnvironment(controlPlane);
  }

  @Override
  protected ContractEnvironment environment() {
    return environment;
  }

  @Override
  protected ClusterReader records() {
    return new KubernetesClusterReader(
        new UncachedReader(environment.api(), new KubernetesFailureMapper()));
  }

  @Override
  protected EventRecorder recorder() {
    return new KubernetesEventRecorder(
        environment.api(), new KubernetesFailureMapper(), Instant::now, "operator-1");
  }

  @Test
  void eventHasTimestamp() {
    ClusterResource cluster = environment.createCluster();
    recorder()
        .record(
            cluster, new ClusterEvent(ClusterEvent.Severity.NORMAL, "Tested", "it is", "tested-1"));

    assertThat(records().events(cluster.key(), cluster.uid()).known().orElseThrow().getFirst().at())
        .isPresent();
  }

  @Test
  void reportsUnresponsiveApiServer() throws IOException {
    try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        KubernetesClient client =
            new KubernetesClientBuilder()
                .withConfig(
                    new ConfigBuilder(Config.empty())
                        .withMasterUrl("http://127.0.0.1:" + silent.getLocalPort())
                        .withRequestRetryBackoffLimit(0)
                        .build())
                .build()) {
      KubernetesClusterReader records =
          new KubernetesClusterReader(
              new UncachedReader(
                  new RestClient(client, Duration.ofMillis(200)), new KubernetesFailureMapper()));

      assertThat(records.stored(new ClusterKey(environment.namespace(), "any")))
          .isInstanceOfSatisfying(
              ReadResult.Unknown.class,
              unknown -> assertThat(unknown.reason()).contains("unreachable"));
    }
  }
}
