package io.acko.domain.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.acko.domain.Clusters;
import io.acko.domain.breaker.CircuitBreakerConfig;
import io.acko.domain.json.JsonObject;
import io.acko.domain.json.JsonValue;
import io.acko.domain.plan.ReconcileMode;
import io.acko.domain.spec.ClusterSpec;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReconcilePipelineTest {

  /** The order and the modes protect data, so changing them must be deliberate. */
  @Test
  void declaresTheOrderModesAndBlockers() {
    assertThat(ReconcilePipeline.STAGES.stream().map(ReconcilePipelineTest::row))
        .containsExactlyElementsOf(
            """
            Validation           | ACTIVE HIBERNATED                     |                   | SpecValidationPolicy
            PreflightCleanup     | ACTIVE HIBERNATED BREAKER_OPEN PAUSED DELETING |          | PreflightCleanupPolicy
            DeletionProtection   | ACTIVE HIBERNATED BREAKER_OPEN PAUSED | INVALID_SPEC WAIT | DeletionProtectionPolicy
            Finalizer            | ACTIVE HIBERNATED DELETING            | INVALID_SPEC WAIT | DeletionPolicy
            StatusRecovery       | ACTIVE HIBERNATED                     | INVALID_SPEC WAIT | HibernationRecoveryPolicy
            PodStartup           | ACTIVE BREAKER_OPEN PAUSED            | protective        | VolumeInitPolicy RefillPolicy ReadinessGatePolicy PodDependenciesPolicy AccessAddressPolicy
            PodDisruptionBudget  | ACTIVE HIBERNATED BREAKER_OPEN PAUSED | protective        | PdbPolicy
            Fencing              | ACTIVE BREAKER_OPEN PAUSED            | protective        | LateWriteFencingPolicy
            LostPod              | ACTIVE                                | INVALID_SPEC WAIT | LostPodPolicy
            SpecGuards           | ACTIVE HIBERNATED                     | INVALID_SPEC WAIT | TemplateSnapshotPolicy DataLossGuardPolicy
            Preflight            | ACTIVE                                | INVALID_SPEC WAIT | PreflightPodPolicy PreflightResultPolicy
            SurplusPod           | ACTIVE                                | INVALID_SPEC WAIT | SurplusPodPolicy
            SingleNodeScaleDown  | ACTIVE                                | INVALID_SPEC WAIT | SingleNodeScaleDownPolicy
            ReplicationFactor    | ACTIVE                                | INVALID_SPEC WAIT | ReplicationFactorPolicy
            Resources            | ACTIVE HIBERNATED                     | INVALID_SPEC WAIT | ConfigMapPolicy ServicePolicy NetworkIsolationPolicy PvcPolicy
            StatefulSets         | ACTIVE HIBERNATED                     | INVALID_SPEC WAIT | StatefulSetPolicy
            Bootstrap            | ACTIVE HIBERNATED                     | INVALID_SPEC WAIT | BootstrapPolicy
            Monitoring           | ACTIVE HIBERNATED                     | INVALID_SPEC WAIT | MonitoringPolicy
            ServerRejection      | ACTIVE                                | INVALID_SPEC WAIT | ServerRejectionPolicy
            Rollout              | ACTIVE                                | INVALID_SPEC WAIT | ScaleDownVerificationPolicy DynamicConfigPolicy RollingRestartPolicy
            Hibernation          | ACTIVE HIBERNATED                     | INVALID_SPEC WAIT | HibernationPolicy
            ScalingAndOperations | ACTIVE                                | INVALID_SPEC WAIT | ScaleDownPolicy OnDemandRestartPolicy NodeBlockListPolicy StalePvcPolicy
            """
                .lines()
                .map(line -> line.replaceAll(" +", " "))
                .toList());
  }

  @ParameterizedTest
  @CsvSource({
    "LostPod, FINALIZER PDB FENCE",
    "SurplusPod, FINALIZER PDB FENCE",
    "ReplicationFactor, PDB FENCE",
    "StatefulSets, FINALIZER CONFIG_MAP NETWORK_CREATION PVC_RESIZE",
    "Rollout, FINALIZER PDB FENCE CONFIG_MAP NETWORK_CREATION POD_SERVICE PVC_RESIZE STATEFUL_SET",
    "Hibernation, FINALIZER PDB FENCE CONFIG_MAP NETWORK_CREATION POD_SERVICE PVC_RESIZE STATEFUL_SET",
    "ScalingAndOperations, FINALIZER PDB FENCE CONFIG_MAP NETWORK_CREATION POD_SERVICE PVC_RESIZE STATEFUL_SET"
  })
  void declaresTheDependencies(String name, String dependencies) {
    assertThat(ReconcilePipeline.STAGES)
        .filteredOn(stage -> stage.name().equals(name))
        .extracting(stage -> names(stage.dependencies()))
        .containsExactly(dependencies);
  }

  @ParameterizedTest(name = "spec.paused: {0}")
  @Tag("F114")
  @CsvSource({"true,true", "false,false", ",false"})
  void pausesOnlyWhenTheSpecSaysSo(Boolean field, boolean paused) {
    JsonObject spec = Clusters.specDocument(3);
    ClusterSpec read =
        ClusterSpec.read(field == null ? spec : spec.with("paused", JsonValue.of(field)));

    ReconcileMode mode =
        new ReconcilePlanner("test", CircuitBreakerConfig.DEFAULT)
            .plan(Clusters.bare(Clusters.resource(read)), Clusters.NOON)
            .mode();

    assertThat(mode instanceof ReconcileMode.Paused).isEqualTo(paused);
  }

  private static String row(PipelineStage stage) {
    List<String> policies =
        stage.policies().stream().map(policy -> policy.getClass().getSimpleName()).toList();
    return String.join(
            " | ",
            stage.name(),
            names(stage.modes()),
            names(stage.blockedBy()) + (stage.protective() ? "protective" : ""),
            String.join(" ", policies))
        .replaceAll(" +", " ");
  }

  private static String names(Collection<? extends Enum<?>> values) {
    return values.stream().sorted().map(Enum::name).collect(Collectors.joining(" "));
  }
}
