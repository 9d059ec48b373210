package io.acko.domain.disruption;

import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedMembership;
import io.acko.domain.status.CurrentDisruption;
import io.acko.domain.status.LostNode;
import io.acko.domain.status.PersistedOperatorState;
import io.acko.domain.status.ScaleDownProgress;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Detects Aerospike nodes that interfere with the cluster but are not its pods.
 *
 * <p>Any server that reaches the heartbeat port with the same cluster name is admitted, and one
 * that has the node ID of a member turns that member into an orphan (server 8.1.2). The operator
 * cannot remove them, so it reports them and blocks all disruptions.
 */
public final class ForeignNodes {
  static final String DUPLICATE_ID_MESSAGE =
      "two Aerospike nodes with the same node-id, so neither can join; stop the one"
          + " that is not a pod of this cluster, or change its node-id or cluster-name";

  /** A removed member is still counted during its shutdown and for some seconds afterwards. */
  private static final Duration REMOVAL_GRACE = Duration.ofMinutes(2);

  private ForeignNodes() {}

  /** Returns a message if there is evidence of a foreign node. */
  public static Optional<String> detect(
      ObservedCluster observed, PersistedOperatorState state, Instant now) {
    List<AerospikeNodeInfo> nodes =
        observed.servers().stream()
            .flatMap(server -> observed.node(server.pod()).known().stream())
            .toList();
    return nodes.stream()
        .flatMap(node -> node.membership().twins().known().stream())
        .filter(twins -> !twins.equals(ObservedMembership.NO_DUPLICATES))
        .findFirst()
        .map(twins -> "there are " + DUPLICATE_ID_MESSAGE + " (" + twins + ")")
        .or(() -> hasJustLeft(state, now) ? Optional.empty() : joined(observed, nodes));
  }

  private static boolean hasJustLeft(PersistedOperatorState state, Instant now) {
    return Stream.of(
            state.disruption().current().map(CurrentDisruption::startTime).stream(),
            state.disruption().scaleDown().map(ScaleDownProgress::startTime).stream(),
            state.disruption().lostNodes().values().stream().map(LostNode::since))
        .flatMap(times -> times)
        .anyMatch(since -> now.isBefore(since.plus(REMOVAL_GRACE)));
  }

  private static Optional<String> joined(ObservedCluster observed, List<AerospikeNodeInfo> nodes) {
    int pods = observed.pods().size();
    return nodes.stream()
        .flatMap(node -> node.membership().size().known().stream())
        .max(Integer::compare)
        .filter(size -> size > pods)
        .map(
            size ->
                "Aerospike reports cluster size "
                    + size
                    + ", but the cluster has "
                    + pods
                    + " pods: a foreign Aerospike node has joined. Find it with asinfo -v "
                    + "peers-clear-std, then stop it or change its cluster-name");
  }
}
