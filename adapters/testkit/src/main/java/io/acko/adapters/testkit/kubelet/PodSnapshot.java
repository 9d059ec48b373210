package io.acko.adapters.testkit.kubelet;

import java.util.Optional;

/**
 * The kubelet's view of a pod, from which its status is built.
 *
 * @param lastEnd the last crash of the Aerospike container, if any
 * @param prepared whether the init container has cleared the volumes
 * @param copiedHash the hash of the configuration that the init container copied
 */
record PodSnapshot(
    ContainerPhase stage,
    boolean ready,
    boolean nodeLost,
    int restarts,
    Optional<ContainerPhase.End> lastEnd,
    String address,
    String nodeAddress,
    String startTime,
    boolean prepared,
    String copiedHash) {}
