package io.acko.domain.capacity;

import io.acko.domain.aerospike.validation.CommunityDataLimit;
import java.math.BigInteger;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The Aerospike nodes and replication factors for which a capacity forecast is made. A layout
 * describes either the present cluster or a planned one, such as the cluster without one pod.
 *
 * @param replicas the replication factor of each namespace
 */
public record Layout(List<NodeCapacity> nodes, Map<String, Integer> replicas) {
  public Layout {
    nodes = List.copyOf(nodes);
  }

  public Optional<NodeCapacity> node(String pod) {
    return nodes.stream().filter(node -> node.pod().equals(pod)).findFirst();
  }

  public Layout without(Collection<String> pods) {
    return new Layout(nodes.stream().filter(node -> !pods.contains(node.pod())).toList(), replicas);
  }

  /** Adds running nodes that have the same limits as the last node of this layout. */
  public Layout withMore(List<String> pods) {
    return new Layout(
        Stream.concat(nodes.stream(), pods.stream().map(pod -> nodes.getLast().copyAs(pod)))
            .toList(),
        replicas);
  }

  /** Changes the nodes of these pods. */
  public Layout with(Collection<String> pods, UnaryOperator<NodeCapacity> change) {
    return withEach(node -> pods.contains(node.pod()) ? change.apply(node) : node);
  }

  /** Replaces the factors of the given namespaces. */
  public Layout withReplicas(Map<String, Integer> factors) {
    SortedMap<String, Integer> changed = new TreeMap<>(replicas);
    changed.putAll(factors);
    return new Layout(nodes, changed);
  }

  Layout withEach(UnaryOperator<NodeCapacity> change) {
    return new Layout(nodes.stream().map(change).toList(), replicas);
  }

  Layout withLimits(String namespace, UnaryOperator<NamespaceLimits> change) {
    return withEach(node -> node.withLimits(namespace, change));
  }

  /**
   * Estimates how many {@link DeadRecords} a running node receives when other nodes restart. A
   * restarted node loads deleted records from its disk, and migrations copy them to the other
   * replicas. The dead records of all other nodes count, because a rolling restart reaches those
   * nodes too.
   */
  DeadRecords returning(NodeCapacity running, String namespace) {
    return new DeadRecords(
        returningBytes(running, namespace, DeadRecords::likelyBytes),
        returningBytes(running, namespace, DeadRecords::cautiousBytes));
  }

  private double returningBytes(
      NodeCapacity running, String namespace, ToDoubleFunction<DeadRecords> estimate) {
    double loaded =
        nodes.stream()
            .filter(NodeCapacity::starts)
            .mapToDouble(node -> estimate.applyAsDouble(node.dead(namespace)))
            .max()
            .orElse(0);
    if (loaded == 0) {
      return 0;
    }

    double onOthers =
        without(List.of(running.pod())).nodes.stream()
            .mapToDouble(node -> estimate.applyAsDouble(node.dead(namespace)))
            .sum();
    // The fraction of another node's records of which the running node also has a replica.
    double commonPart = (replicas.getOrDefault(namespace, 1) - 1.0) / (nodes.size() - 1);
    return Math.min(loaded, onOthers * commonPart);
  }

  /**
   * Returns the factor by which a joining node may temporarily exceed its share of the records. For
   * example, a node holds half of the records and restarts with a new ID. It is then assigned a
   * different half. About 50% of the assigned records are on its disk already, so the factor is
   * 1.5.
   */
  double peakFactor(NodeCapacity node, String namespace) {
    NodeStorage storage = node.namespaces().get(namespace);
    return node.start() == NodeCapacity.Start.NEW_ID
            && storage != null
            && storage.hasRecordsOnDisk()
        ? 2 - share(namespace)
        : 1;
  }

  /**
   * Returns the expected fraction of a namespace's records on each node, up to 1. With two replicas
   * spread evenly over four nodes, it is 0.5.
   */
  double share(String namespace) {
    long holders = nodes.stream().filter(node -> node.namespaces().containsKey(namespace)).count();
    int factor = replicas.getOrDefault(namespace, 1);
    return (double) factor / Math.max(factor, holders);
  }

  /** Returns whether a node has more storage than Community Edition starts with. */
  boolean exceedsDataLimit() {
    return nodes.stream()
        .map(
            node ->
                node.namespaces().entrySet().stream()
                    .map(
                        one ->
                            new CommunityDataLimit.Share(
                                one.getKey(),
                                BigInteger.valueOf(one.getValue().limits().totalBytes()),
                                Math.max(1, replicas.getOrDefault(one.getKey(), 1))))
                    .toList())
        .anyMatch(shares -> new CommunityDataLimit(shares).isExceeded());
  }

  /** Adds nodes, or removes the last ones, until there are this many. */
  public Layout withSize(int size) {
    if (size <= nodes.size()) {
      return new Layout(nodes.subList(0, size), replicas);
    }
    return withMore(
        IntStream.rangeClosed(nodes.size() + 1, size).mapToObj(n -> "pod " + n).toList());
  }

  /**
   * Returns whether every record has several replicas, and all of them fit on the other nodes while
   * this many nodes are away.
   */
  public boolean holdsAllReplicasWithout(long away) {
    return replicas.values().stream()
        .allMatch(factor -> factor > 1 && factor <= nodes.size() - away);
  }
}
