package io.acko.adapters.crd.model.status;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.acko.adapters.crd.model.spec.FreeForm;
import io.acko.adapters.crd.model.spec.SchemaEnums;
import io.acko.domain.json.JsonObject;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Condition;
import io.acko.domain.status.ConditionType;
import io.acko.domain.status.OperatorState;
import io.fabric8.crd.generator.annotation.SchemaFrom;
import io.fabric8.kubernetes.model.annotation.LabelSelector;
import io.fabric8.kubernetes.model.annotation.StatusReplicas;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The JSON form of {@code status}. This record and those it contains are the only place that names
 * the status fields: the CRD schema, writing and reading all derive from their components.
 */
public record AerospikeClusterStatus(
    @JsonPropertyDescription("What the operator is doing.")
        @SchemaFrom(type = SchemaEnums.ClusterPhase.class)
        String phase,
    @JsonPropertyDescription("Why it is doing it, in a few words.") String phaseReason,
    @JsonPropertyDescription("Number of ready pods.") int size,
    @JsonPropertyDescription(
            "Number of existing pods, ready or not. The scale subresource reports this value.")
        @StatusReplicas
        int replicas,
    @JsonPropertyDescription("Ready and wanted pods, for example 3/3.") String health,
    @JsonPropertyDescription("Conditions, one for each type.") List<ConditionStatus> conditions,
    @JsonPropertyDescription("What is known of each pod, by its name.")
        Map<String, PodStatusEntry> pods,
    @JsonPropertyDescription("Generation of the spec this status is about.")
        long observedGeneration,
    @JsonPropertyDescription("Label selector of the pods, for autoscalers.") @LabelSelector
        String selector,
    @JsonPropertyDescription("Server configuration that was last applied.")
        @SchemaFrom(type = FreeForm.class)
        Optional<JsonObject> aerospikeConfig,
    @JsonPropertyDescription("The spec that was last brought about completely.")
        @SchemaFrom(type = FreeForm.class)
        Optional<JsonObject> appliedSpec,
    @JsonPropertyDescription("Version of the operator that wrote this.") String operatorVersion,
    @JsonPropertyDescription("When the cluster was last brought about completely.")
        Optional<Instant> lastReconcileTime,
    @JsonPropertyDescription("Number of nodes the servers agree on.")
        @SchemaFrom(type = Integer.class)
        Optional<Integer> aerospikeClusterSize,
    @JsonPropertyDescription("Data on its way between the nodes.")
        Optional<MigrationStatusEntry> migrationStatus,
    @JsonPropertyDescription("Pods that are still to be restarted.")
        List<String> pendingRestartPods,
    @JsonPropertyDescription("Progress of the operation asked for.")
        Optional<OperationStatusEntry> operationStatus,
    @JsonPropertyDescription("Copy of the template this cluster is built on.")
        Optional<TemplateSnapshotStatus> templateSnapshot,
    @JsonPropertyDescription("Consecutive failed passes.") int failedReconcileCount,
    @JsonPropertyDescription("Last failure, shortened.") String lastReconcileError,
    @JsonPropertyDescription("Address outside clients may start from.")
        Optional<String> seedsEndpoint,
    @JsonPropertyDescription("Addresses of the nodes for outside clients.") List<String> endpoints,
    @JsonPropertyDescription("Whether automatic retries go on, and if not, why and until when.")
        CircuitBreakerStatus circuitBreaker,
    @JsonPropertyDescription("What is remembered of the nodes before one is taken away.")
        Optional<DisruptionStatus> disruption,
    @JsonPropertyDescription("The latest ten restarts, whoever caused them, the newest first.")
        List<RestartEntry> restarts) {

  /** Converts a domain status. */
  public static AerospikeClusterStatus of(ClusterStatus status) {
    return new AerospikeClusterStatus(
        status.phase().map(ClusterPhase::text).orElse(""),
        status.phaseReason(),
        status.size(),
        status.pods().size(),
        status.health(),
        status.conditionList().stream().map(ConditionStatus::of).toList(),
        StatusMaps.mapValues(status.pods(), PodStatusEntry::of),
        status.observedGeneration(),
        status.selector(),
        status.aerospikeConfig(),
        status.appliedSpec(),
        status.operatorVersion(),
        status.lastReconcileTime(),
        status.aerospikeClusterSize(),
        status.migration().map(MigrationStatusEntry::of),
        status.pendingRestartPods(),
        status.ledger().operation().map(OperationStatusEntry::of),
        status.templateSnapshot().map(TemplateSnapshotStatus::of),
        status.failedReconcileCount(),
        status.lastReconcileError(),
        status.seedsEndpoint(),
        /* endpoints= */ List.of(),
        CircuitBreakerStatus.of(status.breaker()),
        DisruptionStatus.of(status.ledger()),
        status.restarts().stream().map(RestartEntry::of).toList());
  }

  /** Converts to a domain status. Never fails. */
  public ClusterStatus toDomain() {
    SortedMap<ConditionType, Condition> byType = new TreeMap<>();
    conditions.stream()
        .flatMap(condition -> condition.toDomain().stream())
        .forEach(condition -> byType.put(condition.type(), condition));
    return ClusterStatus.builder()
        .phase(ClusterPhase.of(phase))
        .phaseReason(phaseReason)
        .size(size)
        .health(health)
        .conditions(byType)
        .pods(StatusMaps.mapValues(pods, PodStatusEntry::toDomain))
        .observedGeneration(observedGeneration)
        .selector(selector)
        .aerospikeConfig(aerospikeConfig)
        .appliedSpec(appliedSpec)
        .operatorVersion(operatorVersion)
        .lastReconcileTime(lastReconcileTime)
        .aerospikeClusterSize(aerospikeClusterSize)
        .migration(migrationStatus.flatMap(MigrationStatusEntry::toDomain))
        .failedReconcileCount(failedReconcileCount)
        .lastReconcileError(lastReconcileError)
        .breaker(circuitBreaker.toDomain())
        .pendingRestartPods(pendingRestartPods)
        .ledger(
            disruption
                .map(DisruptionStatus::toDomain)
                .orElse(OperatorState.EMPTY)
                .withOperation(operationStatus.flatMap(OperationStatusEntry::toDomain)))
        .templateSnapshot(templateSnapshot.flatMap(TemplateSnapshotStatus::toDomain))
        .seedsEndpoint(seedsEndpoint)
        .restarts(restarts.stream().map(RestartEntry::toDomain).toList())
        .build();
  }
}
