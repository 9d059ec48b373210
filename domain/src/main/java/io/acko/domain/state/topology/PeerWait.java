package io.acko.domain.state.topology;

import io.acko.domain.failure.Advice;
import io.acko.domain.observation.AgentState;
import io.acko.domain.observation.AgentWait;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.observation.StartupFiles;
import io.acko.domain.observation.WaitingServers;
import io.acko.domain.spec.ObjectNames;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.time.Instant;
import java.util.Optional;

/**
 * Describes the wait of a starting server for its peers, in a cluster where it could serve alone.
 * The pod does the waiting; see {@link StartupFiles#looksForPeers}.
 */
final class PeerWait {
  /** What the pod needs before it starts its server. */
  static final String CONDITION =
      "must resolve and reach the heartbeat port of another pod, or find all other pods stopped";

  private PeerWait() {}

  /** Returns whether the pod's next step is subject to the wait. */
  static boolean applies(ObservedCluster observed, ObservedPod pod) {
    // A ConfigMap from the Go operator names no Kubernetes namespace, and has another script.
    boolean hasScript =
        observed.configMapEntry(pod.rack(), StartupFiles.KUBERNETES_NAMESPACE).isPresent()
            && (pod.server() == ServerContainerState.ABSENT || pod.containers().hasSurplusScript());
    return hasScript
        && StartupFiles.looksForPeers(observed.configMapData(pod.rack()))
        && RackTopology.of(observed).pods().size() > 1;
  }

  /**
   * Reports a pod whose server is overdue. If no agent tells what the pod waits for, a pod that may
   * be preparing volumes or loading records is left out.
   */
  static Optional<Problem> problem(ObservedCluster observed, ObservedPod pod, Instant now) {
    boolean isOverdue =
        pod.readiness()
            .notReadySince()
            .or(pod::creationTime)
            .filter(since -> now.isAfter(since.plus(PendingPods.NORMAL_WAIT)))
            .isPresent();
    Optional<AgentState> agent = observed.agent(pod.name());
    if (isOverdue && agent.isPresent()) {
      return agent
          .get()
          .awaited(AgentWait.Kind.PEERS)
          .map(
              wait ->
                  new Problem(
                      Reason.POD_PENDING,
                      pod.name(),
                      pod.name() + ": the pod " + wait.text(),
                      Advice.of("check DNS and the network policies")));
    }
    if (!isOverdue || !hasNothingElseToDo(observed, pod) || !applies(observed, pod)) {
      return Optional.empty();
    }
    String container =
        pod.server() == ServerContainerState.ABSENT
            ? ObjectNames.INIT_CONTAINER
            : ObjectNames.SERVER_CONTAINER;
    return Optional.of(
        new Problem(
            Reason.POD_PENDING,
            pod.name(),
            "%s: no server responds in the pod; to start one, the pod %s"
                .formatted(pod.name(), CONDITION),
            Advice.of(
                "check DNS and the network policies; the log of the container %s names what the pod cannot reach"
                    .formatted(container))));
  }

  private static boolean hasNothingElseToDo(ObservedCluster observed, ObservedPod pod) {
    if (pod.terminating() || pod.network().podIp().isEmpty() || pod.awaitsAddresses()) {
      return false;
    }
    if (pod.server() == ServerContainerState.ABSENT) {
      return pod.volumes().isEmpty()
          && pod.refill().isEmpty()
          && observed.spec().pod().initContainers().isEmpty();
    }
    return pod.server() == ServerContainerState.RUNNING
        && !WaitingServers.respondsOrWaits(observed, pod.name())
        && RackTopology.of(observed).forPod(pod.name()).stream()
            .flatMap(RackStatefulSet::pvcTemplateNames)
            .findAny()
            .isEmpty();
  }
}
