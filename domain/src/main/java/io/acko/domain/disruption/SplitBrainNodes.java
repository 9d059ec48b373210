package io.acko.domain.disruption;

import io.acko.domain.observation.AerospikeEndpoint;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.state.topology.NonPersistentNamespaces;
import java.util.List;
import java.util.Optional;

/**
 * Servers that serve and are in another cluster than all the others, as after a change of the
 * cluster's name or of a port. Kubernetes calls them ready.
 */
public final class SplitBrainNodes {
  private static final String NO_CLUSTER = "0";

  private SplitBrainNodes() {}

  /** Whether a pod's server is one; not where anything about it or the others is unknown. */
  public static boolean isStray(ObservedCluster observed, String pod) {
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
        && others.getFirst().filter(key -> !key.equals(NO_CLUSTER)).isPresent()
        && !others.getFirst().equals(own);
  }

  /** What clients wrote to one, as during a split of the network, is nowhere else. */
  static List<String> records(SafetyContext scene) {
    ObservedCluster observed = scene.observed();
    return scene.subjects().stream()
        .filter(pod -> isStray(observed, pod) && !OrphanNodes.isShutOut(observed, pod))
        .flatMap(
            pod ->
                NonPersistentNamespaces.namespaces(scene.spec(), observed.resource().names())
                    .stream()
                    .filter(name -> !scene.consent().covers(name) && !isEmpty(observed, pod, name))
                    .map(
                        name ->
                            pod
                                + " is in a cluster of its own and may have records of namespace "
                                + name
                                + " that no other has; let it find the others, or "
                                + DataLossOverride.how(name)))
        .toList();
  }

  private static boolean isEmpty(ObservedCluster observed, String pod, String name) {
    return observed.node(pod).then(node -> node.masterObjects(name)).is(0L);
  }

  private static Optional<String> key(ObservedCluster observed, String pod) {
    return observed.node(pod).then(node -> node.membership().key()).known();
  }
}
