package io.acko.domain.observation;

import io.acko.domain.aerospike.parameter.ServerVersion;
import io.acko.domain.status.DisruptionState;
import io.acko.domain.status.NamespaceHistory;
import io.acko.domain.status.Store;
import java.time.Duration;
import java.util.Optional;

/**
 * Recognizes a server that has loaded its records, and silently waits for a cluster.
 *
 * <p>From version 8.2 on, a server listens on its ports, but responds to no request until it has
 * been in a cluster ({@code service.c:501}, {@code smd.c:911}). A server that waits for its {@code
 * min-cluster-size} therefore looks like one that hangs or has not started. But a server that hangs
 * is or has been a member, and a server that still loads its records refuses connections.
 *
 * <p>{@link #isWaiting} does not consider the version, because an image's tag need not show it, and
 * the server cannot be asked. A starting server that the operator cannot reach looks the same, so
 * this is no evidence that permits a disruption.
 *
 * <p>No command reaches such a server. Its pod therefore starts it again if the ConfigMap has a
 * lower minimum or another replication factor.
 */
public final class WaitingServers {
  /** How long the pod waits for each response of its own server. */
  public static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(3);

  /**
   * The pod starts its server again after this many requests in a row that got no response while
   * the settings were outdated. A server that can join normally does so in less time.
   */
  public static final int OUTDATED_ROUNDS = 3;

  private static final ServerVersion FIRST_VERSION = new ServerVersion(8, 2, 0);

  private WaitingServers() {}

  /** Returns whether a server of this version is silent while it waits. */
  public static boolean occurIn(ServerVersion version) {
    return version.compareTo(FIRST_VERSION) >= 0;
  }

  /** Returns whether the pod's server seems to wait for its first cluster. */
  public static boolean isWaiting(ObservedCluster observed, String name) {
    return observed.node(name).unknownReason().filter(AerospikeEndpoint::isTimeout).isPresent()
        && observed
            .pod(name)
            .filter(pod -> pod.server() == ServerContainerState.RUNNING && !pod.terminating())
            .filter(pod -> hasNeverResponded(observed, pod))
            .isPresent()
        && observed.allMembersRespond();
  }

  /** Returns whether the pod's server has loaded its records: it responds, or it waits. */
  public static boolean respondsOrWaits(ObservedCluster observed, String pod) {
    return observed.node(pod).known().isPresent() || isWaiting(observed, pod);
  }

  /** The pod's agent knows this. For any other pod, the status gives a hint. */
  private static boolean hasNeverResponded(ObservedCluster observed, ObservedPod pod) {
    return observed
        .agent(pod.name())
        .map(agent -> agent.server() == AgentState.Server.STARTING)
        .orElseGet(() -> !hasBeenMember(observed.storedState().disruption(), pod));
  }

  /** Returns whether the status has recorded the present run of the container in a cluster. */
  private static boolean hasBeenMember(DisruptionState history, ObservedPod pod) {
    Optional<String> run = pod.containers().containerRunId();
    return run.isPresent()
        && (history.lastStable().map(stable -> stable.containers().get(pod.name())).equals(run)
            || history.namespaces().values().stream().anyMatch(one -> lists(one, pod.name(), run)));
  }

  /** A history that began without a cluster only assumes that its servers were members. */
  private static boolean lists(NamespaceHistory history, String pod, Optional<String> run) {
    Store store = history.stores().get(pod);
    return store != null
        && (store.rejoined().equals(run)
            || (store.server().container().equals(run)
                && !history.clusterKey().equals(NamespaceHistory.NEVER_OBSERVED)));
  }
}
