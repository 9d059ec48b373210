package io.acko.domain.disruption;

import io.acko.domain.observation.AerospikeEndpoint;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedMembership;
import io.acko.domain.state.storage.NonPersistentNamespaces;
import java.util.ArrayList;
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
    List<String> failures = new ArrayList<>();
    for (String pod : context.targets()) {
      if (context.facts(pod).membership() != PodFacts.Membership.ISOLATED) {
        continue;
      }
      for (String name : NonPersistentNamespaces.namespaces(context.spec(), observed.names())) {
        if (!context.dataLossOverride().covers(name) && !isEmpty(observed, pod, name)) {
          failures.add(
              "%s formed a separate cluster and may hold records of namespace %s that no other node has; restore its connection to the other pods or, %s"
                  .formatted(pod, name, context.dataLossOverride().hint(List.of(name))));
        }
      }
    }
    return failures;
  }

  private static boolean isEmpty(ObservedCluster observed, String pod, String name) {
    return observed.node(pod).flatMap(node -> node.masterObjects(name)).is(0L);
  }

  private static Optional<String> key(ObservedCluster observed, String pod) {
    return observed.clusterKey(pod).known();
  }
}
