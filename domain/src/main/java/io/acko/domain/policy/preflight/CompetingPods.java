package io.acko.domain.policy.preflight;

import io.acko.domain.disruption.facts.OrderedPodCreation;
import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.state.topology.RackTopology;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Predicts what the cluster's own Pending pods take away from the successor of a stopped pod.
 *
 * <p>Kubernetes reserves nothing for the successor. A pod that already waits for a Kubernetes node
 * is usually scheduled first, and can get the node that the stopped pod has left. It does not
 * matter whether that pod is surplus, or to which rack it belongs.
 *
 * <p>This class assumes the worst case, in which each Pending pod chooses a node that the successor
 * could use. For example, a cluster has one pod per node, two Pending pods and no spare node. The
 * first Pending pod then takes the only free node, and both need a node before a pod may stop.
 *
 * @param pods the Pending pods that could run on a Kubernetes node that suits the successor
 * @param successor the placement of the successor after those pods have been scheduled
 */
record CompetingPods(List<String> pods, PodPlacement successor) {

  /** Returns the pods that have no Kubernetes node, or that a StatefulSet is about to create. */
  static List<String> pending(ObservedCluster observed) {
    return RackTopology.of(observed).pods().stream()
        .filter(
            name ->
                observed
                    .pod(name)
                    .map(pod -> pod.nodeName().isEmpty())
                    .orElseGet(() -> isAboutToBeCreated(observed, name)))
        .toList();
  }

  /**
   * Returns whether a StatefulSet would create this pod as soon as the API server admits it. With
   * {@code OrderedReady}, a missing pod waits for the earlier pods instead.
   */
  static boolean isAboutToBeCreated(ObservedCluster observed, String pod) {
    return observed.pod(pod).isEmpty() && !OrderedPodCreation.applies(observed);
  }

  static CompetingPods of(PodPlacement successor) {
    RackTopology topology = RackTopology.of(successor.observed());
    List<JsonObject> suitable = successor.possibleNodes();
    // A pod with few choices goes first. Otherwise another pod could take the only node for it.
    List<PodPlacement> competing =
        pending(successor.observed()).stream()
            .filter(name -> !name.equals(successor.pod()))
            .map(name -> successor.ofPending(topology.forPod(name).orElseThrow(), name))
            .filter(pending -> pending.possibleNodes().stream().anyMatch(suitable::contains))
            .sorted(Comparator.comparingInt(pending -> pending.possibleNodes().size()))
            .toList();

    PodPlacement remaining = successor;
    for (PodPlacement pending : competing) {
      List<JsonObject> free =
          remaining.ofPending(pending.change().set(), pending.pod()).possibleNodes();
      Optional<JsonObject> taken =
          remaining.possibleNodes().stream().filter(free::contains).findFirst();
      if (taken.isPresent()) {
        remaining = remaining.withScheduled(pending, taken.get());
      }
    }
    return new CompetingPods(competing.stream().map(PodPlacement::pod).toList(), remaining);
  }

  /** Returns whether the Pending pods could take every Kubernetes node that suits the successor. */
  boolean leaveNoNode() {
    return !pods.isEmpty() && successor.possibleNodes().isEmpty();
  }
}
