package io.acko.domain.disruption.facts;

import io.acko.domain.observation.AerospikeEndpoint;
import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.ObservedPod;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds a pod whose server keeps being killed, at a moment when replacing that pod stops no
 * service.
 *
 * <p>The kubelet restarts a killed container within seconds. A server that runs out of memory or
 * fails a probe is therefore rarely seen down. Most of the time its container runs, and loads the
 * data or waits for other servers. Until that server joins a cluster, it has only what is on its
 * volumes, so it can be replaced like a server that is down.
 *
 * <p>A single crash is no loop. Such a pod may finish loading, which can take hours.
 */
public final class KillLoops {
  private KillLoops() {}

  /**
   * Returns whether the pod's container has ended repeatedly, and its present server has not joined
   * a cluster; false if that is unknown.
   */
  public static boolean isStartingAgain(SafetyContext context, String name) {
    return context
        .pod(name)
        .filter(pod -> pod.isRestartingAgain() && !wasSeenAsMember(context, pod))
        .filter(pod -> isOutsideEveryCluster(context, pod))
        .isPresent();
  }

  /** A server that has left its cluster may have records that are only in its memory. */
  private static boolean wasSeenAsMember(SafetyContext context, ObservedPod pod) {
    Optional<String> run = pod.containers().containerRunId();
    return run.isEmpty()
        || context.records().all().stream()
            .flatMap(records -> Stream.ofNullable(records.history().stores().get(pod.name())))
            .anyMatch(
                store -> store.server().container().equals(run) || store.rejoined().equals(run));
  }

  private static boolean isOutsideEveryCluster(SafetyContext context, ObservedPod pod) {
    Optional<AerospikeNodeInfo> response = context.node(pod.name()).known();
    if (response.isPresent()) {
      return OrphanNodes.hasNeverJoined(response.get())
          && !OrphanNodes.hasLostCluster(response.get());
    }
    return context.observed().allMembersRespond()
        && (hasClosedPort(context, pod) || silentServersLackMinimum(context, pod));
  }

  /** A server opens its port when it has loaded its data. */
  private static boolean hasClosedPort(SafetyContext context, ObservedPod pod) {
    return context
        .node(pod.name())
        .unknownReason()
        .equals(Optional.of(AerospikeEndpoint.CONNECTION_REFUSED));
  }

  /**
   * From version 8.2 on, a server answers nothing until it has been in a cluster. Silence alone
   * proves nothing, because the operator may be cut off from a server that serves clients. But
   * servers that are fewer than their {@code min-cluster-size} cannot have formed a cluster. A pod
   * of the Go operator may lack that minimum.
   */
  private static boolean silentServersLackMinimum(SafetyContext context, ObservedPod pod) {
    long silent =
        context.observed().pods().stream()
            .filter(one -> !one.server().isKnownToBeDown() && !hasClosedPort(context, one))
            .filter(one -> context.node(one.name()).known().isEmpty())
            .count();
    return !pod.isFromGoOperator() && silent < MinClusterSize.of(context).size();
  }
}
