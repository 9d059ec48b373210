package io.acko.domain.disruption.records;

import io.acko.domain.failure.Reading;
import io.acko.domain.observation.KubernetesNodeHealth;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.state.topology.RackTopology;
import io.acko.domain.status.PersistedOperatorState;
import io.acko.domain.status.RecordedServer;
import java.util.Optional;

/**
 * What has become of a {@link RecordedServer}. {@link ObservedPod#server} says whether any server
 * runs in a pod now. This type says whether the recorded server has stopped, and whether it could
 * flush its last writes.
 *
 * <p>While the pod exists, its state gives the answer. Once the pod is gone, the server counts as
 * killed in these cases, and otherwise as shut down:
 *
 * <ul>
 *   <li>The operator last saw the server crashed, or on a lost Kubernetes node.
 *   <li>The watch saw that the pod was deleted without a grace period.
 *   <li>The operator did not see the pod leave, and the pod's Node is now unreachable or deleted.
 * </ul>
 */
public enum ServerFate {
  /** The same process still runs, although it may be unready or may not respond. */
  RUNNING,

  /** The server may still run, but Kubernetes does not report on it. */
  UNKNOWN,

  /** The server has stopped or is stopping, and nothing shows that it has lost writes. */
  SHUT_DOWN,

  /** The server has stopped without an orderly shutdown, so its unflushed writes may be lost. */
  KILLED;

  /** Returns whether the server has stopped or is stopping. */
  public boolean hasStopped() {
    return this == SHUT_DOWN || this == KILLED;
  }

  /** Returns the fate of a server that ran in the pod of this name. */
  public static ServerFate of(
      ObservedCluster observed, PersistedOperatorState state, String name, RecordedServer server) {
    Optional<ObservedPod> pod = samePod(observed, name, server);
    if (pod.isPresent()) {
      return ofExistingPod(pod.get(), server);
    }
    if (!observesPods(observed)) {
      return UNKNOWN;
    }
    boolean wasKilled =
        server.failed()
            || observed.kubernetes().forceDeletedPods().contains(server.pod())
            || unexplainedNode(observed, state, server)
                .flatMap(node -> health(observed, node))
                .filter(KubernetesNodeHealth::isLost)
                .isPresent();
    return wasKilled ? KILLED : SHUT_DOWN;
  }

  private static ServerFate ofExistingPod(ObservedPod pod, RecordedServer server) {
    Optional<String> before = server.container();
    Optional<String> now = pod.containers().containerRunId();
    if (before.isPresent() && now.isPresent() && !now.equals(before)) {
      return KILLED;
    }
    boolean isUnknown = pod.server() == ServerContainerState.UNKNOWN;
    // If the container had ended before its Kubernetes node was lost, the pod has no run ID.
    boolean hasEnded =
        pod.server().isKnownToBeDown() || (isUnknown && before.isPresent() && now.isEmpty());
    if (pod.terminating()) {
      // On a lost Kubernetes node, no kubelet is known to shut the server down.
      return server.failed() || (isUnknown && !hasEnded) ? KILLED : SHUT_DOWN;
    }
    if (hasEnded) {
      return KILLED;
    }
    return isUnknown ? UNKNOWN : RUNNING;
  }

  /** Returns the server with the evidence that {@link #of} needs once its pod is gone. */
  public static RecordedServer withEvidence(
      ObservedCluster observed, PersistedOperatorState state, String name, RecordedServer server) {
    if (!observesPods(observed)) {
      return server;
    }
    Optional<ObservedPod> pod = samePod(observed, name, server);
    boolean failed =
        switch (of(observed, state, name, server)) {
          case RUNNING, SHUT_DOWN -> false;
          case UNKNOWN -> true;
          case KILLED -> server.failed() || pod.filter(ServerFate::hasEndedInOrder).isEmpty();
        };
    // The Kubernetes node of a pod that has vanished stays recorded until its Node was read.
    Optional<String> node =
        pod.isPresent()
            ? pod.filter(ObservedPod::isServerStarted).flatMap(ObservedPod::nodeName)
            : unexplainedNode(observed, state, server)
                .filter(one -> health(observed, one).isEmpty());
    return new RecordedServer(server.pod(), server.container(), failed, node.filter(_ -> !failed));
  }

  /**
   * The kubelet can end a pod in an orderly way without deleting it, as in a graceful node
   * shutdown. The server then ends without a failed container.
   */
  private static boolean hasEndedInOrder(ObservedPod pod) {
    return pod.server() == ServerContainerState.ENDED && !pod.hasFailedContainer();
  }

  /**
   * Returns the Kubernetes node of a pod that is gone; empty if the pod is known to have left as
   * planned. The Node of such a pod is often deleted afterwards, for example at the end of a drain.
   */
  private static Optional<String> unexplainedNode(
      ObservedCluster observed, PersistedOperatorState state, RecordedServer server) {
    boolean wasPlanned =
        observed.wasEvicted(server.pod())
            || state.hibernation().isPresent()
            || state.journal().active().stream()
                .anyMatch(entry -> entry.pods().containsValue(server.pod()));
    return wasPlanned ? Optional.empty() : server.node();
  }

  private static Optional<KubernetesNodeHealth> health(ObservedCluster observed, String node) {
    return Optional.ofNullable(observed.unwatched().nodeHealth().get(node)).flatMap(Reading::known);
  }

  private static Optional<ObservedPod> samePod(
      ObservedCluster observed, String name, RecordedServer server) {
    return observed.pod(name).filter(pod -> pod.uid().equals(server.pod()));
  }

  /** Without a StatefulSet, pods that are still running are not observed. */
  private static boolean observesPods(ObservedCluster observed) {
    return !RackTopology.of(observed).statefulSets().isEmpty();
  }
}
