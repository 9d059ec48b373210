package io.acko.domain.disruption.tracking;

import io.acko.domain.disruption.facts.SafetyContext;
import io.acko.domain.disruption.records.FormedCluster;
import io.acko.domain.disruption.records.NamespaceRecords;
import io.acko.domain.disruption.records.PodStorage;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.status.NamespaceHistory;
import io.acko.domain.status.StableClusterSnapshot;
import java.util.List;
import java.util.Optional;

/**
 * Finds the pods that may have joined the cluster and stopped again between two observations. Such
 * a pod may have records, because the other nodes drop each partition that has moved to it.
 */
final class UnseenMembers {
  private UnseenMembers() {}

  /**
   * Returns these pods for one namespace, without its holders. There are three signs:
   *
   * <ul>
   *   <li>The nodes count more members than the holders and the running servers explain. They do
   *       that for a few seconds after a member has stopped.
   *   <li>The pod's server ran when its Kubernetes node became unreachable.
   *   <li>All holders have stopped, and the pod's server is being stopped too.
   * </ul>
   */
  static List<String> of(
      SafetyContext facts, NamespaceRecords records, List<FormedCluster> clusters) {
    List<String> holders = records.holders();
    List<ObservedPod> others =
        facts.observed().pods().stream().filter(pod -> !holders.contains(pod.name())).toList();
    long explained = holders.size() + others.stream().filter(ObservedPod::isServerStarted).count();
    boolean countsMore =
        clusters.stream()
            .flatMap(cluster -> cluster.nodes().values().stream())
            .anyMatch(node -> node.membership().size().map(size -> size > explained).is(true));
    boolean allStopped = records.stopped().equals(holders);
    return others.stream()
        .filter(pod -> pod.server() != ServerContainerState.ABSENT)
        .filter(
            pod ->
                (countsMore && !pod.isServerStarted())
                    || (ranOnLostNode(pod)
                        ? !hasRecoveredWithout(facts, records.history(), pod)
                        : allStopped && pod.terminating() && !pod.server().isKnownToBeDown()))
        .map(ObservedPod::name)
        .filter(pod -> !new PodStorage(facts.observed(), pod).lacks(records.name()))
        .toList();
  }

  private static boolean ranOnLostNode(ObservedPod pod) {
    return pod.server() == ServerContainerState.UNKNOWN
        && pod.containers().containerRunId().isPresent();
  }

  /**
   * Returns whether the history begins with a recovery during which this pod already existed. A pod
   * on a lost Kubernetes node looks the same until that node returns. It must not count as a holder
   * again, or the next failure would be an outage.
   */
  private static boolean hasRecoveredWithout(
      SafetyContext facts, NamespaceHistory history, ObservedPod pod) {
    Optional<StableClusterSnapshot> stable = facts.lastStable();
    if (stable.filter(one -> one.clusterKey().equals(history.clusterKey())).isPresent()) {
      return false;
    }
    // The two times come from different clocks, so they decide only for a pod without a history.
    return stable.filter(one -> one.pods().containsValue(pod.uid())).isPresent()
        || pod.creationTime().filter(history.since()::isAfter).isPresent();
  }
}
