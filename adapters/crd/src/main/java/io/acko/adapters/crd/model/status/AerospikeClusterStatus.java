package io.acko.adapters.crd.model.status;

import static io.acko.domain.json.ImmutableSortedMap.mapValues;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.acko.adapters.crd.model.spec.FreeForm;
import io.acko.adapters.crd.model.spec.SchemaEnums;
import io.acko.domain.json.JsonObject;
import io.acko.domain.status.Category;
import io.acko.domain.status.ChangeProgress;
import io.acko.domain.status.ClusterPhase;
import io.acko.domain.status.ClusterStatus;
import io.acko.domain.status.Condition;
import io.acko.domain.status.ConditionType;
import io.acko.domain.status.Headline;
import io.acko.domain.status.PersistedOperatorState;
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
    @JsonPropertyDescription("Healthy, Updating, Degraded, Failed, Paused or Hibernated.")
        String state,
    @JsonPropertyDescription(
            "The most severe problem and what to do, or else what the operator is doing.")
        String message,
    @JsonPropertyDescription("All problems and waits, most severe first.")
        List<ProblemStatus> problems,
    @JsonPropertyDescription("Current phase of the cluster.")
        @SchemaFrom(type = SchemaEnums.ClusterPhase.class)
        String phase,
    @JsonPropertyDescription("Short explanation of the phase.") String phaseReason,
    @JsonPropertyDescription("Number of ready pods.") int size,
    @JsonPropertyDescription(
            "Number of existing pods, ready or not. The scale subresource reports this value.")
        @StatusReplicas
        int replicas,
    @JsonPropertyDescription("Ready and desired pods, for example 3/3.") String health,
    @JsonPropertyDescription("Latest observations of the cluster's state.")
        List<ConditionStatus> conditions,
    @JsonPropertyDescription("Status of each pod, by pod name.") Map<String, PodStatusEntry> pods,
    @JsonPropertyDescription("The metadata.generation that this status describes.")
        long observedGeneration,
    @JsonPropertyDescription("Label selector of the pods, for autoscalers.") @LabelSelector
        String selector,
    @JsonPropertyDescription("Aerospike configuration that was last applied to all pods.")
        @SchemaFrom(type = FreeForm.class)
        Optional<JsonObject> aerospikeConfig,
    @JsonPropertyDescription("The last spec that was fully applied.")
        @SchemaFrom(type = FreeForm.class)
        Optional<JsonObject> appliedSpec,
    @JsonPropertyDescription("Version of the operator that wrote this status.")
        String operatorVersion,
    @JsonPropertyDescription("Time of the last reconcile that changed the status.")
        Optional<Instant> lastReconcileTime,
    @JsonPropertyDescription(
            "Cluster size reported by the Aerospike nodes. Absent if they disagree or do "
                + "not respond.")
        @SchemaFrom(type = Integer.class)
        Optional<Integer> aerospikeClusterSize,
    @JsonPropertyDescription("Progress of partition migrations.")
        Optional<MigrationStatusEntry> migrationStatus,
    @JsonPropertyDescription(
            "Progress of a restart, a scaling or a migration. Absent while the cluster is idle.")
        Optional<ProgressStatus> progress,
    @JsonPropertyDescription("Names of the pods that still need a restart.")
        List<String> pendingRestartPods,
    @JsonPropertyDescription("Progress of the on-demand operation in spec.operations.")
        Optional<OperationStatusEntry> operationStatus,
    @JsonPropertyDescription("Snapshot of the template that the cluster uses.")
        Optional<TemplateSnapshotStatus> templateSnapshot,
    @JsonPropertyDescription(
            "Number of consecutive failed reconciles. A permanent failure raises it to the failure threshold at once.")
        int failedReconcileCount,
    @JsonPropertyDescription(
            "Error of the last failed reconcile, truncated. Empty after a success.")
        String lastReconcileError,
    @JsonPropertyDescription("Seed address for clients outside the Kubernetes cluster.")
        Optional<String> seedsEndpoint,
    @JsonPropertyDescription("Which clients the network policy admits, and how to admit others.")
        Optional<String> admittedClients,
    @JsonPropertyDescription(
            "Accepted for compatibility with ACKO; this operator does not set it. See "
                + "pods.accessEndpoints.")
        List<String> endpoints,
    @JsonPropertyDescription(
            "State of the circuit breaker, which stops retries after failed reconciles.")
        CircuitBreakerStatus circuitBreaker,
    @JsonPropertyDescription(
            "Internal bookkeeping of the operator. Its fields can change in any version; do not read or edit them.")
        InternalStatus internal,
    @JsonPropertyDescription("The last ten pod restarts of any cause, newest first.")
        List<RestartEntry> restarts,
    @JsonPropertyDescription("Storage usage of each Aerospike namespace, by name.")
        Map<String, NamespaceStatusEntry> namespaces,
    @JsonPropertyDescription("The newest completed backup. Absent if the cluster has none.")
        Optional<LastBackupStatus> lastBackup,
    @JsonPropertyDescription(
            "Whether the cluster would stop serving, and how much data it would lose, if one "
                + "Kubernetes node or zone were lost, according to the servers. Absent while a pod "
                + "is missing or partitions migrate.")
        Optional<FaultToleranceStatus> faultTolerance,
    @JsonPropertyDescription(
            "Complete copies of each Aerospike namespace, by name. Absent before the cluster was first stable, and during hibernation.")
        Map<String, CopiesStatus> copies) {

  /** Converts a domain status. */
  public static AerospikeClusterStatus of(ClusterStatus status) {
    Headline headline = Headline.of(status);
    return new AerospikeClusterStatus(
        status.phase().map(_ -> headline.state().text()).orElse(""),
        // The message shows the progress of an update, unless the update is waiting or retrying.
        // In all other cases, it shows the headline.
        status
                .progress()
                .filter(_ -> headline.state() == Headline.State.UPDATING)
                .filter(
                    _ ->
                        status
                            .problem(Category.WAITING)
                            .or(() -> status.problem(Category.EXPECTED_WAIT))
                            .or(() -> status.problem(Category.RETRYING))
                            .isEmpty())
                .map(ChangeProgress::summary)
                .orElseGet(() -> headline.brief(status.progress()))
            + Headline.unreadyServers(status).map("; "::concat).orElse(""),
        status.problems().stream().map(ProblemStatus::of).toList(),
        status.phase().map(ClusterPhase::text).orElse(""),
        status.phaseReason(),
        status.size(),
        status.pods().size(),
        status.health(),
        status.conditionList().stream().map(ConditionStatus::of).toList(),
        mapValues(status.pods(), PodStatusEntry::of),
        status.observedGeneration(),
        status.selector(),
        status.aerospikeConfig(),
        status.appliedSpec(),
        status.operatorVersion(),
        status.lastReconcileTime(),
        status.aerospikeClusterSize(),
        status.migration().map(MigrationStatusEntry::of),
        status.progress().map(ProgressStatus::of),
        status.pendingRestartPods(),
        status.operatorState().operation().map(OperationStatusEntry::of),
        status.templateSnapshot().map(TemplateSnapshotStatus::of),
        status.failedReconcileCount(),
        status.lastReconcileError(),
        status.seedsEndpoint(),
        status.admittedClients(),
        /* endpoints= */ List.of(),
        CircuitBreakerStatus.of(status.breaker()),
        InternalStatus.of(status),
        status.restarts().stream().map(RestartEntry::of).toList(),
        mapValues(status.namespaces(), NamespaceStatusEntry::of),
        status.lastBackup().map(LastBackupStatus::of),
        status.faultTolerance().map(FaultToleranceStatus::of),
        mapValues(status.copies(), CopiesStatus::of));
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
        .pods(mapValues(pods, PodStatusEntry::toDomain))
        .observedGeneration(observedGeneration)
        .selector(selector)
        .aerospikeConfig(aerospikeConfig)
        .appliedSpec(appliedSpec)
        .acceptedSpec(internal.acceptedSpec())
        .milestones(internal.toMilestones())
        .problems(problems.stream().flatMap(problem -> problem.toDomain().stream()).toList())
        .operatorVersion(operatorVersion)
        .lastReconcileTime(lastReconcileTime)
        .aerospikeClusterSize(aerospikeClusterSize)
        .migration(migrationStatus.flatMap(MigrationStatusEntry::toDomain))
        .progress(progress.map(ProgressStatus::toDomain))
        .failedReconcileCount(failedReconcileCount)
        .lastReconcileError(lastReconcileError)
        .breaker(circuitBreaker.toDomain())
        .members(mapValues(internal.members(), MemberStatus::toDomain))
        .pendingRestartPods(pendingRestartPods)
        .operatorState(
            internal
                .disruption()
                .map(DisruptionStatus::toDomain)
                .orElse(PersistedOperatorState.EMPTY)
                .withOperation(operationStatus.flatMap(OperationStatusEntry::toDomain)))
        .templateSnapshot(templateSnapshot.flatMap(TemplateSnapshotStatus::toDomain))
        .seedsEndpoint(seedsEndpoint)
        .admittedClients(admittedClients)
        .restarts(restarts.stream().map(RestartEntry::toDomain).toList())
        .namespaces(mapValues(namespaces, NamespaceStatusEntry::toDomain))
        .lastBackup(lastBackup.map(LastBackupStatus::toDomain))
        .faultTolerance(faultTolerance.map(FaultToleranceStatus::toDomain))
        .copies(mapValues(copies, CopiesStatus::toDomain))
        .build();
  }
}
