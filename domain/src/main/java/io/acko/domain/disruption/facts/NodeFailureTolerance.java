package io.acko.domain.disruption.facts;

import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedNamespace;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Derives from the effective replication factors how many nodes may be down at once. */
public final class NodeFailureTolerance {
  private NodeFailureTolerance() {}

  /**
   * Returns the smallest replication factor minus one; 0 if any node did not report its factors.
   */
  public static int maxNodesDown(ObservedCluster observed) {
    List<Optional<Integer>> factors =
        observed.servers().stream()
            .flatMap(server -> factors(observed.node(server.pod()).known()))
            .toList();
    return factors.isEmpty() || factors.contains(Optional.<Integer>empty())
        ? 0
        : factors.stream().flatMap(Optional::stream).min(Integer::compare).orElse(1) - 1;
  }

  private static Stream<Optional<Integer>> factors(Optional<AerospikeNodeInfo> node) {
    return node.flatMap(one -> one.namespaces().known())
        .map(
            all ->
                all.values().stream()
                    .map(ObservedNamespace::replicationFactor)
                    .map(factor -> factor.known()))
        .orElseGet(() -> Stream.of(Optional.empty()));
  }
}
