package io.acko.adapters.crd.model.status;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.acko.adapters.crd.model.spec.SchemaEnums;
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
    @JsonPropertyDescription("Address of the pod.") String podIP,
    @JsonPropertyDescription("Address of its node.") String hostIP,
    @JsonPropertyDescription("Image of its server.") String image,
    @JsonPropertyDescription("Port of its server.") int podPort,
    @JsonPropertyDescription("Port clients use.") int servicePort,
    @JsonPropertyDescription("Rack it belongs to.") int rack,
    @JsonPropertyDescription("Volumes that were prepared.") List<String> initializedVolumes,
    @JsonPropertyDescription("Whether it runs and is ready.") @JsonProperty("isRunningAndReady")
        boolean isRunningAndReady,
    @JsonPropertyDescription("Hash of the configuration it runs with.") String configHash,
    @JsonPropertyDescription("Hash of the pod template it was made from.") String podSpecHash,
    @JsonPropertyDescription("Outcome of the last change of settings on the running server.")
        String dynamicConfigStatus,
    @JsonPropertyDescription(
            "Parameters of the last dynamic configuration change. Accepted for compatibility with ACKO; this operator does not set it.")
        List<DynamicConfigChange> dynamicConfigChanges,
    @JsonPropertyDescription("Volumes to clear before they are used again.")
        List<String> dirtyVolumes,
    @JsonPropertyDescription("Id of its server in the Aerospike cluster.") Optional<String> nodeID,
    @JsonPropertyDescription("Name of the Aerospike cluster its server is in.")
        Optional<String> clusterName,
    @JsonPropertyDescription("Addresses its server advertises.") List<String> accessEndpoints,
    @JsonPropertyDescription("Whether the readiness gate holds.") boolean readinessGateSatisfied,
    @JsonPropertyDescription("Why it was last restarted.")
        @SchemaFrom(type = SchemaEnums.RestartReason.class)
        String lastRestartReason,
    @JsonPropertyDescription("When it was last restarted.") Optional<Instant> lastRestartTime,
    @JsonPropertyDescription("Since when it is not ready.") Optional<Instant> unstableSince,
    @JsonPropertyDescription("Partitions its server still has to move.")
        Optional<Long> migratingPartitions) {

  /** One changed parameter, as ACKO reports it. */
  record DynamicConfigChange(
      @JsonPropertyDescription("Path of the parameter.") String path,
      @JsonPropertyDescription("Value before the change.") String oldValue,
      @JsonPropertyDescription("Requested value.") String newValue,
      @JsonPropertyDescription("Result of the change.") String result) {}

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
        pod.liveChange().map(DynamicConfigStatus::text).orElse(""),
        /* dynamicConfigChanges= */ List.of(),
        /* dirtyVolumes= */ List.of(),
        pod.nodeId(),
        pod.clusterName(),
        pod.accessEndpoints(),
        pod.readinessGateSatisfied(),
        pod.lastRestart().map(last -> last.reason().text()).orElse(""),
        pod.lastRestart().map(LastRestart::at),
        pod.unstableSince(),
        pod.migratingPartitions());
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
        readinessGateSatisfied,
        unstableSince,
        RestartReason.of(lastRestartReason)
            .flatMap(reason -> lastRestartTime.map(time -> new LastRestart(reason, time))),
        nodeID,
        clusterName,
        accessEndpoints,
        migratingPartitions);
  }
}
