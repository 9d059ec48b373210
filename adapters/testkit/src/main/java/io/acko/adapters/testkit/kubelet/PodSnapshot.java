package io.acko.adapters.testkit.kubelet;

import java.util.Optional;

/** The kubelet's view of a pod, from which its status is built. */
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
