package io.acko.domain.disruption.facts;

import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedMembership;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.ServerContainerState;
import io.acko.domain.spec.Uid;
import io.acko.domain.state.topology.RackTopology;
import io.acko.domain.status.DisruptionState;
import io.acko.domain.status.PersistedOperatorState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/**
 * Detects Aerospike nodes that interfere with the cluster but are not its pods.
 *
 * <p>Any server that reaches the heartbeat port with the same cluster name is admitted. If that
 * server has the node ID of a member, the member is excluded from the cluster (server 8.1.2). The
 * operator cannot remove foreign nodes, so it reports them and blocks all disruptions.
 */
public final class ForeignNodes {
  /** Describes a duplicate node ID and its remedy. */
  public static final String DUPLICATE_ID_MESSAGE =
      "two Aerospike nodes with the same node-id, so neither can join; stop the one"
          + " that is not a pod of this cluster, or change its node-id or cluster-name";

  /**
   * How long a removed pod counts as a possible member. A removed member is still counted during
   * its shutdown and for some seconds afterwards.
   */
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
        .flatMap(node -> node.membership().duplicateIds().known().stream())
        .filter(duplicateIds -> !duplicateIds.equals(ObservedMembership.NO_DUPLICATES))
        .filter(_ -> !wasPodJustReplaced(observed, state.disruption(), now))
        .findFirst()
        .map(duplicateIds -> "there are " + DUPLICATE_ID_MESSAGE + " (" + duplicateIds + ")")
        .or(() -> joined(possibleMembers(observed, state.disruption(), now), nodes));
  }

  /**
   * Counts the pods whose server may be a member. A pod that the cache does not show yet counts,
   * and so does a pod that has just left.
   */
  private static int possibleMembers(ObservedCluster observed, DisruptionState state, Instant now) {
    TreeSet<String> pods = new TreeSet<>(RackTopology.of(observed).pods());
    observed.pods().forEach(pod -> pods.add(pod.name()));
    pods.removeIf(
        name ->
            observed
                .pod(name)
                .map(ForeignNodes::cannotStart)
                .orElseGet(() -> state.lostNodes().containsKey(name)));
    Predicate<Instant> isRecent = since -> now.isBefore(since.plus(REMOVAL_GRACE));
    state.journal().active().stream()
        .filter(entry -> isRecent.test(entry.startTime()))
        .forEach(entry -> pods.addAll(entry.pods().keySet()));
    state.lostNodes().entrySet().stream()
        .filter(lost -> isRecent.test(lost.getValue().since()))
        .forEach(lost -> pods.add(lost.getKey()));
    return pods.size();
  }

  /**
   * Returns whether a pod was replaced recently. The new pod has its predecessor's node ID at
   * another address, which looks like a duplicate.
   */
  private static boolean wasPodJustReplaced(
      ObservedCluster observed, DisruptionState state, Instant now) {
    Predicate<Instant> isRecent = since -> now.isBefore(since.plus(REMOVAL_GRACE));
    BiPredicate<String, Uid> hasSuccessor =
        (name, uid) -> observed.pod(name).filter(pod -> !pod.uid().equals(uid)).isPresent();
    // An orphan may have left the cluster long before the operator replaced its pod.
    boolean byOperator =
        state.journal().active().stream()
            .filter(entry -> isRecent.test(entry.startTime()))
            .flatMap(entry -> entry.pods().entrySet().stream())
            .anyMatch(pod -> hasSuccessor.test(pod.getKey(), pod.getValue()));
    return byOperator
        || state.lostNodes().entrySet().stream()
            .filter(lost -> isRecent.test(lost.getValue().since()))
            .anyMatch(lost -> hasSuccessor.test(lost.getKey(), lost.getValue().pod()));
  }

  private static boolean cannotStart(ObservedPod pod) {
    return pod.server() == ServerContainerState.ABSENT && pod.problem().isPresent();
  }

  private static Optional<String> joined(int pods, List<AerospikeNodeInfo> nodes) {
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
                    + " pods that can be members: a foreign Aerospike node has joined. Find it with asinfo -v "
                    + "peers-clear-std. It holds a part of the records, so stop such nodes one at a time,"
                    + " each after the migrations have ended. With replication-factor 1, take a backup first");
  }
}
