package io.acko.domain.disruption.facts;

import io.acko.domain.observation.AerospikeEndpoint;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedMembership;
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

  private static Optional<String> key(ObservedCluster observed, String pod) {
    return observed.clusterKey(pod).known();
  }
}
