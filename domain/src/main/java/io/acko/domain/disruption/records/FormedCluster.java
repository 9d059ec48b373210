package io.acko.domain.disruption.records;

import io.acko.domain.failure.Reading;
import io.acko.domain.json.ImmutableSortedMap;
import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedPod;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Aerospike nodes that report the same cluster key and have rebalanced under it, so that they serve
 * clients. Normally there is one such cluster. A network partition can cause several clusters.
 * There is no cluster while fewer nodes run than {@code min-cluster-size} requires.
 *
 * @param nodes the members that have responded to the operator, by pod name
 */
public record FormedCluster(String key, SortedMap<String, AerospikeNodeInfo> nodes) {
  public FormedCluster {
    nodes = ImmutableSortedMap.copyOf(nodes);
  }

  /** Returns the clusters that the responding nodes have formed. */
  public static List<FormedCluster> allOf(ObservedCluster observed) {
    SortedMap<String, SortedMap<String, AerospikeNodeInfo>> byKey = new TreeMap<>();
    for (ObservedPod pod : observed.pods()) {
      if (observed.node(pod.name()) instanceof Reading.Known(var node)
          && node.membership().key() instanceof Reading.Known(var key)
          && node.membership().member().is(true)
          && node.migrations().allowed().is(true)) {
        byKey.computeIfAbsent(key, _ -> new TreeMap<>()).put(pod.name(), node);
      }
    }
    return byKey.entrySet().stream()
        .map(cluster -> new FormedCluster(cluster.getKey(), cluster.getValue()))
        .toList();
  }

  /** Returns the cluster if it is the only one, and has finished its migrations. */
  public static Optional<FormedCluster> settled(ObservedCluster observed) {
    List<FormedCluster> all = allOf(observed);
    return all.stream().filter(one -> all.size() == 1 && one.hasFinishedMigrations()).findFirst();
  }

  public List<String> pods() {
    return List.copyOf(nodes.keySet());
  }

  /** Returns whether every member has responded, which proves that all other pods are outside. */
  public boolean isFullyObserved() {
    return nodes.values().stream().allMatch(node -> node.membership().size().is(nodes.size()));
  }

  /** Returns whether every member reports that it has no partition left to send or receive. */
  public boolean hasFinishedMigrations() {
    return isFullyObserved() && nodes.values().stream().allMatch(FormedCluster::isIdle);
  }

  /**
   * Returns whether the node has no migrations left. The node's migration counter reads 0 for some
   * milliseconds after a cluster change (server 8.1.2). The counters of its namespaces, which come
   * from a later request, must therefore be 0 too.
   */
  private static boolean isIdle(AerospikeNodeInfo node) {
    return node.membership().integrity().is(true)
        && node.migrations().partitionsRemaining().is(0L)
        && node.namespaces()
            .map(all -> all.values().stream().allMatch(one -> one.partitions().migrating().is(0L)))
            .is(true);
  }
}
