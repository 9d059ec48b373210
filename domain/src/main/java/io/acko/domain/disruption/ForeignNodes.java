package io.acko.domain.disruption;

import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedMembership;
import io.acko.domain.status.LostNode;
import io.acko.domain.status.OperatorState;
import io.acko.domain.status.PendingDisruption;
import io.acko.domain.status.ScaleDownProgress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Servers that are no pods of the cluster and meddle with it: whoever reaches the heartbeat port
 * and names the same cluster is taken in, and whoever has the node id of a member makes an orphan
 * of it (8.1.2). Nobody here can make them go, so they are named, and every disruption waits.
 */
public final class ForeignNodes {
  static final String TWINS =
      "two servers with one node-id, so that neither is taken in; the one that is no pod of this"
          + " cluster has to be stopped, or given another node-id or cluster-name";

  /** A member that left is counted for seconds more, after the time that it takes to stop. */
  private static final Duration LEAVING = Duration.ofMinutes(2);

  private ForeignNodes() {}

  /** What speaks for one, if anything does. */
  public static Optional<String> told(ObservedCluster observed, OperatorState ledger, Instant now) {
    List<AerospikeNodeInfo> nodes =
        observed.servers().stream()
            .flatMap(server -> observed.node(server.pod()).known().stream())
            .toList();
    return nodes.stream()
        .flatMap(node -> node.membership().twins().known().stream())
        .filter(twins -> !twins.equals(ObservedMembership.NO_TWINS))
        .findFirst()
        .map(twins -> "there are " + TWINS + " (" + twins + ")")
        .or(() -> hasJustLeft(ledger, now) ? Optional.empty() : joined(observed, nodes));
  }

  private static boolean hasJustLeft(OperatorState ledger, Instant now) {
    return Stream.of(
            ledger.disruption().current().map(PendingDisruption::since).stream(),
            ledger.disruption().scaleDown().map(ScaleDownProgress::since).stream(),
            ledger.disruption().lostNodes().values().stream().map(LostNode::since))
        .flatMap(times -> times)
        .anyMatch(since -> now.isBefore(since.plus(LEAVING)));
  }

  private static Optional<String> joined(ObservedCluster observed, List<AerospikeNodeInfo> nodes) {
    int pods = observed.pods().size();
    return nodes.stream()
        .flatMap(node -> node.membership().size().known().stream())
        .max(Integer::compare)
        .filter(size -> size > pods)
        .map(
            size ->
                "the servers count "
                    + size
                    + " members, and the cluster has "
                    + pods
                    + " pods: a server from elsewhere has joined, which asinfo -v peers-clear-std"
                    + " names; stop it, or give it another cluster-name");
  }
}
