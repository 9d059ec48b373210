package io.acko.adapters.kubernetes.write;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.contracts.EventRecorderContract;
import io.acko.adapters.contracts.RecordedEvent;
import io.acko.adapters.kubernetes.ApiContractEnvironment;
import io.acko.adapters.kubernetes.client.KubernetesFailureMapper;
import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.WithControlPlane;
import io.acko.application.port.kubernetes.EventRecorder;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.plan.ClusterEvent;
import io.acko.domain.spec.ClusterKey;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

@WithControlPlane
class KubernetesEventRecorderTest extends EventRecorderContract {
  @AutoClose private final ApiContractEnvironment environment;

  KubernetesEventRecorderTest(ControlPlane controlPlane) {
    environment = new ApiContractEnvironment(controlPlane);
  }

  @Override
  protected ClusterResource createCluster() {
    return environment.createCluster();
  }

  @Override
  protected List<RecordedEvent> events(ClusterKey cluster) {
    return environment.events(cluster);
  }

  @Override
  protected EventRecorder recorder() {
    return new KubernetesEventRecorder(
        environment.api(), new KubernetesFailureMapper(), Instant::now, "operator-1");
  }

  @Test
  void eventHasAckoSourceAndInvolvedObject() {
    ClusterResource cluster = environment.createCluster();

    recorder()
        .record(
            cluster, new ClusterEvent(ClusterEvent.Severity.NORMAL, "Tested", "it is", "tested-1"));

    assertThat(
            environment
                .client()
                .v1()
                .events()
                .inNamespace(environment.namespace())
                .list()
                .getItems())
        .filteredOn(event -> event.getReason().equals("Tested"))
        .singleElement()
        .satisfies(
            event -> {
              assertThat(event.getMetadata().getName())
                  .matches(cluster.key().name() + "\\.[0-9a-f]{16}");
              assertThat(event.getSource().getComponent()).isEqualTo("aerospikecluster-controller");
              assertThat(event.getReportingComponent()).isEqualTo("aerospikecluster-controller");
              assertThat(event.getReportingInstance()).isEqualTo("operator-1");
              assertThat(event.getInvolvedObject().getUid()).isEqualTo(cluster.uid().text());
              assertThat(event.getFirstTimestamp()).isNotBlank();
            });
  }

  @Test
  void truncatesAtCharacterBoundary() {
    String cut = KubernetesEventRecorder.truncate("a" + "€".repeat(1_000));

    assertThat(cut.getBytes(StandardCharsets.UTF_8).length).isBetween(1_020, 1_024);
    assertThat(cut).startsWith("a€").endsWith("€…").doesNotContain("\uFFFD");
    assertThat(KubernetesEventRecorder.truncate("short")).isEqualTo("short");
    assertThat(KubernetesEventRecorder.truncate("x".repeat(1_024))).hasSize(1_024);
  }
}
