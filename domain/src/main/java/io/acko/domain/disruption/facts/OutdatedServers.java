package io.acko.domain.disruption.facts;

import io.acko.domain.disruption.records.FormedCluster;
import io.acko.domain.disruption.records.ServerFate;
import io.acko.domain.failure.Reading;
import io.acko.domain.observation.AerospikeEndpoint;
import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.AgentState;
import io.acko.domain.observation.NextStart;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.state.topology.SurplusRecords;
import java.util.List;
import java.util.Optional;

/**
 * Finds a server that still runs although the cluster has recovered without it, as after a long
 * network partition. If it rejoined, the records that clients have deleted meanwhile would return.
 * After a restart, its pod waits for the members and starts empty.
 */
public final class OutdatedServers {
  private OutdatedServers() {}

  /**
   * Returns whether the pod has such a server, and that server serves no client. The operator
   * restarts the pod only once.
   */
  public static boolean needsRestart(SafetyContext context, ObservedPod pod) {
    String name = pod.name();
    return SurplusRecords.allowed(context.observed()).stream()
            .flatMap(namespace -> context.records().of(namespace).stream())
            .filter(one -> one.wasLeftBehind(name))
            .anyMatch(
                one ->
                    (one.fate(name) == ServerFate.RUNNING && !hasEnded(context.node(name)))
                        || (hasLoadedInVain(context, name, one.name())
                            && !replacesOutdatedPod(context, pod)))
        && servesNoClient(context, name);
  }

  /**
   * Returns whether the pod has kept its records only because no server responded, and its server
   * has not joined since. Such a pod still has its witness.
   */
  public static boolean hasLoadedInVain(SafetyContext context, String pod, String namespace) {
    return context
        .observed()
        .agent(pod)
        .filter(agent -> agent.whyKept(namespace).isPresent())
        .filter(agent -> agent.nextStart(namespace).equals(Optional.of(NextStart.COULD_BE_EMPTY)))
        .filter(
            agent ->
                context
                    .node(pod)
                    .map(OrphanNodes::hasNeverJoined)
                    .known()
                    .orElse(agent.server() == AgentState.Server.STARTING))
        .isPresent();
  }

  private static boolean replacesOutdatedPod(SafetyContext context, ObservedPod pod) {
    return context.operatorState().journal().outdated(pod.name()).stream()
        .anyMatch(uid -> !uid.equals(pod.uid()));
  }

  /** After the outage of a Kubernetes node, its pod can still show a container that has ended. */
  private static boolean hasEnded(Reading<AerospikeNodeInfo> node) {
    return node.unknownReason().equals(Optional.of(AerospikeEndpoint.CONNECTION_REFUSED))
        || node.map(OrphanNodes::hasNeverJoined).is(true);
  }

  /** Every other pod is in the cluster, so this server is alone, and below its minimum. */
  private static boolean servesNoClient(SafetyContext context, String pod) {
    List<String> others =
        context.topology().pods().stream().filter(name -> !name.equals(pod)).sorted().toList();
    return hasMinimum(context, pod)
        && FormedCluster.settled(context.observed())
            .filter(cluster -> cluster.pods().equals(others))
            .isPresent();
  }

  /**
   * A server that the operator cannot reach still has the minimum of its last cluster. In a pod of
   * the Go operator, it may never have received that minimum.
   */
  private static boolean hasMinimum(SafetyContext context, String pod) {
    if (context.node(pod) instanceof Reading.Known(var node)) {
      return node.minClusterSize().orElse(1) > 1;
    }
    MinClusterSize minimum = MinClusterSize.of(context);
    if (minimum.required().isPresent()) {
      return context.pod(pod).filter(ObservedPod::isFromGoOperator).isEmpty();
    }
    return minimum.size() > 1;
  }
}
