package io.acko.adapters.kubernetes.write;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.adapters.contracts.ContractEnvironment;
import io.acko.adapters.contracts.StatusWriterContract;
import io.acko.adapters.kubernetes.ApiContractEnvironment;
import io.acko.adapters.kubernetes.client.ApiPath;
import io.acko.adapters.kubernetes.client.KubernetesFailureMapper;
import io.acko.adapters.testkit.controlplane.ControlPlane;
import io.acko.adapters.testkit.controlplane.WithControlPlane;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.observation.ClusterResource;
import io.acko.domain.plan.StepOutcome;
import io.acko.domain.plan.WritePrecondition;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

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
  protected KubernetesStatusWriter writer() {
    return new KubernetesStatusWriter(environment.api(), new KubernetesFailureMapper(), "acko");
  }

  @Test
  void fieldThatTheInstalledCrdLacksIsRefusedInsteadOfDropped() {
    ClusterResource cluster = environment.createCluster();
    JsonObject status = JsonObject.of("internal", JsonObject.of("later", JsonValue.of(1)));

    StepOutcome outcome =
        writer()
            .replace(
                ApiPath.of(cluster.key()),
                "demo",
                new WritePrecondition(cluster.uid(), cluster.version()),
                () -> status);

    assertThat(outcome)
        .isInstanceOfSatisfying(
            StepOutcome.Failed.class,
            failed ->
                assertThat(failed.failure().message())
                    .contains("lacks the field status.internal.later", "acko crds"));
  }
}
