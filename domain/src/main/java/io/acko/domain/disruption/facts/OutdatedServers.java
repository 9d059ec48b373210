package io.acko.domain.disruption.facts;

import io.acko.domain.disruption.records.FormedCluster;
import io.acko.domain.disruption.records.ServerFate;
import io.acko.domain.failure.Reading;
import io.acko.domain.observation.AerospikeEndpoint;
import io.acko.domain.observation.AerospikeNodeInfo;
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
   * Returns whether the pod has such a server, and that server serves no client. The result is
   * false for the pod's next server, so the operator restarts the pod only once.
   */
  public static boolean needsRestart(SafetyContext context, ObservedPod pod) {
    return SurplusRecords.allowed(context.observed()).stream()
            .flatMap(name -> context.records().of(name).stream())
            .anyMatch(
                one -> one.wasLeftBehind(pod.name()) && one.fate(pod.name()) == ServerFate.RUNNING)
        && !hasEnded(context.node(pod.name()))
        && servesNoClient(context, pod.name());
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
