package io.acko.domain.disruption;

import io.acko.domain.observation.AerospikeEndpoint;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedMembership;
import io.acko.domain.state.storage.NonPersistentNamespaces;
import java.util.List;
import java.util.Optional;

/**
 * Detects a ready pod that is in a different Aerospike cluster than all the others, for example
 * after a change of the cluster name or a port.
 */
final class SplitBrainNodes {

  private SplitBrainNodes() {}

  /** Returns whether the pod is in a separate cluster; false if any cluster key is unknown. */
  static boolean isIsolated(ObservedCluster observed, String pod) {
    List<Optional<String>> others =
        observed.servers().stream()
            .map(AerospikeEndpoint::pod)
            .filter(name -> !name.equals(pod))
            .map(name -> key(observed, name))
            .distinct()
            .toList();
    Optional<String> own = key(observed, pod);
    return own.isPresent()
        && others.size() == 1
        && others.getFirst().filter(key -> !key.equals(ObservedMembership.NO_CLUSTER)).isPresent()
        && !others.getFirst().equals(own);
  }

  /** Records that clients wrote to such a node, as in a network partition, exist nowhere else. */
  static List<String> checkIsolatedNodeEmpty(SafetyContext context) {
    ObservedCluster observed = context.observed();
    return context.targets().stream()
        .filter(pod -> context.facts(pod).membership() == PodFacts.Membership.ISOLATED)
        .flatMap(
            pod ->
                NonPersistentNamespaces.namespaces(context.spec(), observed.resource().names())
                    .stream()
                    .filter(
                        name ->
                            !context.dataLossOverride().covers(name)
                                && !isEmpty(observed, pod, name))
                    .map(
                        name ->
                            pod
                                + " formed a separate cluster and may hold records of namespace "
                                + name
                                + " that no other node has; restore its connection to the other pods or, "
                                + context.dataLossOverride().hint(List.of(name))))
        .toList();
  }

  private static boolean isEmpty(ObservedCluster observed, String pod, String name) {
    return observed.node(pod).flatMap(node -> node.masterObjects(name)).is(0L);
  }

  private static Optional<String> key(ObservedCluster observed, String pod) {
    return observed.clusterKey(pod).known();
  }
}
