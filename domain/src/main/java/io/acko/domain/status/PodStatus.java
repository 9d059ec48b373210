package io.acko.domain.status;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * An entry of {@code status.pods}.
 *
 * @param podPort the port of the pod for Aerospike clients
 * @param servicePort the node port of the pod's Service if it is known, and otherwise {@code
 *     podPort}
 * @param dynamicConfigStatus empty unless the running Aerospike node was part of a dynamic change
 * @param dynamicConfigChanges the parameters of the last dynamic change; empty after a rollback
 * @param unstableSince since when the pod has not been ready; empty for a ready pod
 * @param lastRestart why and when the operator last restarted the pod
 * @param nodeId the ID of the Aerospike node. This field and all following fields are empty while
 *     the Aerospike node does not respond
 */
public record PodStatus(
    String podIp,
    String hostIp,
    String image,
    int podPort,
    int servicePort,
    int rack,
    boolean runningAndReady,
    String configHash,
    String podSpecHash,
    Optional<DynamicConfigStatus> dynamicConfigStatus,
    List<DynamicConfigChange> dynamicConfigChanges,
    boolean readinessGateSatisfied,
    Optional<Instant> unstableSince,
    Optional<LastRestart> lastRestart,
    Optional<String> nodeId,
    Optional<String> clusterName,
    List<String> accessEndpoints,
    Optional<Long> migratingPartitions,
    Optional<String> serverVersion) {
  public PodStatus {
    dynamicConfigChanges = List.copyOf(dynamicConfigChanges);
    accessEndpoints = List.copyOf(accessEndpoints);
  }
}
