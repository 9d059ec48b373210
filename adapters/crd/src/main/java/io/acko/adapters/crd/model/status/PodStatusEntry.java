package io.acko.adapters.crd.model.status;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.acko.adapters.crd.model.spec.SchemaEnums;
import io.acko.domain.status.DynamicConfigChange;
import io.acko.domain.status.DynamicConfigStatus;
import io.acko.domain.status.LastRestart;
import io.acko.domain.status.PodStatus;
import io.acko.domain.status.RestartReason;
import io.fabric8.crd.generator.annotation.SchemaFrom;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** The status of one pod. */
record PodStatusEntry(
    @JsonPropertyDescription("IP address of the pod.") String podIP,
    @JsonPropertyDescription("IP address of the pod's Kubernetes node.") String hostIP,
    @JsonPropertyDescription("Image of the Aerospike container.") String image,
    @JsonPropertyDescription("Aerospike service port in the pod.") int podPort,
    @JsonPropertyDescription("Port that clients connect to.") int servicePort,
    @JsonPropertyDescription("ID of the pod's rack.") int rack,
    @JsonPropertyDescription("Accepted for compatibility with ACKO; this operator does not set it.")
        List<String> initializedVolumes,
    @JsonPropertyDescription("Whether the pod is running and ready.")
        @JsonProperty("isRunningAndReady")
        boolean isRunningAndReady,
    @JsonPropertyDescription("Hash of the Aerospike configuration that the pod runs with.")
        String configHash,
    @JsonPropertyDescription("Hash of the pod spec that the pod was created from.")
        String podSpecHash,
    @JsonPropertyDescription("Result of the last dynamic configuration change.")
        String dynamicConfigStatus,
    @JsonPropertyDescription(
            "Parameters of the last dynamic configuration change. Empty after a rollback.")
        List<ChangeEntry> dynamicConfigChanges,
    @JsonPropertyDescription("Accepted for compatibility with ACKO; this operator does not set it.")
        List<String> dirtyVolumes,
    @JsonPropertyDescription("Aerospike node ID.") Optional<String> nodeID,
    @JsonPropertyDescription("Cluster name that the Aerospike node reports.")
        Optional<String> clusterName,
    @JsonPropertyDescription("Addresses that the Aerospike node advertises to clients.")
        List<String> accessEndpoints,
    @JsonPropertyDescription("Whether the acko.io/aerospike-ready readiness gate is satisfied.")
        boolean readinessGateSatisfied,
    @JsonPropertyDescription("Reason for the last restart by the operator.")
        @SchemaFrom(type = SchemaEnums.RestartReason.class)
        String lastRestartReason,
    @JsonPropertyDescription("Time of the last restart by the operator.")
        Optional<Instant> lastRestartTime,
    @JsonPropertyDescription("Time since which the pod has not been ready.")
        Optional<Instant> unstableSince,
    @JsonPropertyDescription("Number of partitions that the Aerospike node has left to migrate.")
        Optional<Long> migratingPartitions,
    @JsonPropertyDescription("Version that the server reports.") Optional<String> serverVersion) {

  /** One changed parameter, as the Go operator reports it. */
  record ChangeEntry(
      @JsonPropertyDescription("Path of the parameter.") String path,
      @JsonPropertyDescription("Value before the change.") String oldValue,
      @JsonPropertyDescription("Requested value.") String newValue,
      @JsonPropertyDescription(
              "Pending, or Applied once every Aerospike node has reported the new value.")
          String result) {

    static ChangeEntry of(DynamicConfigChange change) {
      return new ChangeEntry(
          change.path(), change.oldValue(), change.newValue(), change.result().text());
    }

    Optional<DynamicConfigChange> toDomain() {
      return DynamicConfigStatus.of(result)
          .map(known -> new DynamicConfigChange(path, oldValue, newValue, known));
    }
  }

  static PodStatusEntry of(PodStatus pod) {
    return new PodStatusEntry(
        pod.podIp(),
        pod.hostIp(),
        pod.image(),
        pod.podPort(),
        pod.servicePort(),
        pod.rack(),
        /* initializedVolumes= */ List.of(),
        pod.runningAndReady(),
        pod.configHash(),
        pod.podSpecHash(),
        pod.dynamicConfigStatus().map(DynamicConfigStatus::text).orElse(""),
        pod.dynamicConfigChanges().stream().map(ChangeEntry::of).toList(),
        /* dirtyVolumes= */ List.of(),
        pod.nodeId(),
        pod.clusterName(),
        pod.accessEndpoints(),
        pod.readinessGateSatisfied(),
        pod.lastRestart().map(last -> last.reason().text()).orElse(""),
        pod.lastRestart().map(LastRestart::at),
        pod.unstableSince(),
        pod.migratingPartitions(),
        pod.serverVersion());
  }

  PodStatus toDomain() {
    return new PodStatus(
        podIP,
        hostIP,
        image,
        podPort,
        servicePort,
        rack,
        isRunningAndReady,
        configHash,
        podSpecHash,
        DynamicConfigStatus.of(dynamicConfigStatus),
        dynamicConfigChanges.stream().flatMap(change -> change.toDomain().stream()).toList(),
        readinessGateSatisfied,
        unstableSince,
        RestartReason.of(lastRestartReason)
            .flatMap(reason -> lastRestartTime.map(time -> new LastRestart(reason, time))),
        nodeID,
        clusterName,
        accessEndpoints,
        migratingPartitions,
        serverVersion);
  }
}
