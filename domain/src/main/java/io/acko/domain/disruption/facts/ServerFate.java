package io.acko.domain.disruption.facts;

import io.acko.domain.failure.Reading;
import io.acko.domain.observation.KubernetesNodeHealth;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.spec.Uid;
import io.acko.domain.status.StableClusterSnapshot;
import io.acko.domain.status.StopEvidence;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What has become of a server since a snapshot of the cluster was taken. {@link ObservedPod#server}
 * says whether any server runs in a pod now. This type says whether the server of the snapshot has
 * stopped, and whether it could flush its last writes.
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

  /** Returns the fate of the server that ran in this pod of the snapshot. */
  public static ServerFate of(SafetyContext context, StableClusterSnapshot snapshot, String name) {
    Optional<ObservedPod> pod = samePod(context, snapshot, name);
    if (pod.isPresent()) {
      return ofExistingPod(pod.get(), snapshot);
    }
    if (!observesPods(context)) {
      return UNKNOWN;
    }
    Uid uid = snapshot.pods().get(name);
    boolean wasKilled =
        snapshot.stops().failed().contains(name)
            || (uid != null && context.observed().kubernetes().forceDeletedPods().contains(uid))
            || unexplainedNode(context, snapshot, name)
                .flatMap(node -> health(context, node))
                .filter(KubernetesNodeHealth::isLost)
                .isPresent();
    return wasKilled ? KILLED : SHUT_DOWN;
  }

  private static ServerFate ofExistingPod(ObservedPod pod, StableClusterSnapshot snapshot) {
    Optional<String> before = Optional.ofNullable(snapshot.storage().containers().get(pod.name()));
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
      boolean hasFailed = snapshot.stops().failed().contains(pod.name());
      return hasFailed || (isUnknown && !hasEnded) ? KILLED : SHUT_DOWN;
    }
    if (hasEnded) {
      return KILLED;
    }
    return isUnknown ? UNKNOWN : RUNNING;
  }

  /** Returns the snapshot with the evidence that {@link #of} needs once the pods are gone. */
  public static StableClusterSnapshot track(SafetyContext context, StableClusterSnapshot snapshot) {
    if (!observesPods(context)) {
      return snapshot;
    }
    List<String> failed = new ArrayList<>();
    SortedMap<String, String> nodes = new TreeMap<>();
    for (String name : snapshot.pods().keySet()) {
      if (hasFailed(context, snapshot, name)) {
        failed.add(name);
      } else {
        nodeToRemember(context, snapshot, name).ifPresent(node -> nodes.put(name, node));
      }
    }
    return snapshot.withStops(new StopEvidence(failed, nodes));
  }

  /**
   * Returns whether the server must count as killed if its pod disappears now. The kubelet can also
   * end a pod in an orderly way without deleting it, as in a graceful node shutdown. The server
   * then ends without a failed container.
   */
  private static boolean hasFailed(
      SafetyContext context, StableClusterSnapshot snapshot, String name) {
    boolean hasEndedInOrder =
        !snapshot.stops().failed().contains(name)
            && samePod(context, snapshot, name)
                .filter(pod -> pod.server() == ServerContainerState.ENDED)
                .filter(pod -> !pod.hasFailedContainer())
                .isPresent();
    return switch (of(context, snapshot, name)) {
      case RUNNING, SHUT_DOWN -> false;
      case UNKNOWN -> true;
      case KILLED -> !hasEndedInOrder;
    };
  }

  /** The Kubernetes node of a pod that has vanished stays recorded until its Node was read. */
  private static Optional<String> nodeToRemember(
      SafetyContext context, StableClusterSnapshot snapshot, String name) {
    Optional<ObservedPod> pod = samePod(context, snapshot, name);
    if (pod.isEmpty()) {
      return unexplainedNode(context, snapshot, name)
          .filter(node -> health(context, node).isEmpty());
    }
    return pod.get().isServerStarted() ? pod.get().nodeName() : Optional.empty();
  }

  /**
   * Returns the Kubernetes node of a pod that is gone; empty if the pod is known to have left as
   * planned. The Node of such a pod is often deleted afterwards, for example at the end of a drain.
   */
  private static Optional<String> unexplainedNode(
      SafetyContext context, StableClusterSnapshot snapshot, String name) {
    Uid uid = snapshot.pods().get(name);
    if (uid == null
        || context.observed().wasEvicted(uid)
        || context.operatorState().hibernation().isPresent()
        || context.operatorState().journal().active().stream()
            .anyMatch(entry -> entry.pods().containsValue(uid))) {
      return Optional.empty();
    }
    return snapshot.stops().nodeOf(name);
  }

  private static Optional<KubernetesNodeHealth> health(SafetyContext context, String node) {
    return Optional.ofNullable(context.observed().unwatched().nodeHealth().get(node))
        .flatMap(Reading::known);
  }

  private static Optional<ObservedPod> samePod(
      SafetyContext context, StableClusterSnapshot snapshot, String name) {
    return context.pod(name).filter(pod -> pod.uid().equals(snapshot.pods().get(name)));
  }

  /** Without a StatefulSet, pods that are still running are not observed. */
  private static boolean observesPods(SafetyContext context) {
    return !context.topology().statefulSets().isEmpty();
  }
}
