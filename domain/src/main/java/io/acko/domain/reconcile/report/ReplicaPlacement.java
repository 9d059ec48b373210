package io.acko.domain.reconcile.report;

import io.acko.domain.failure.Reading;
import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.ClusterStableResponse;
import io.acko.domain.observation.KubernetesNodeAddresses;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedNamespace;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.state.topology.RackTopology;
import io.acko.domain.status.FaultTolerance;
import io.acko.domain.status.Problem;
import io.acko.domain.status.Reason;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds out whether losing one Kubernetes node or zone would lose records or stop the service. It
 * uses the partitions and the {@code min-cluster-size} that the servers of a stable cluster report.
 *
 * @param namespaces the replicas of each namespace; none unless the cluster is stable
 */
record ReplicaPlacement(ObservedCluster observed, Map<String, List<Replicas>> namespaces) {
  /**
   * What one pod holds of one Aerospike namespace.
   *
   * @param partitions one bit for each partition that the pod holds
   * @param hasCopies false if the replication factor is 1
   */
  record Replicas(ObservedPod pod, BigInteger partitions, boolean hasCopies) {}

  static ReplicaPlacement of(ObservedCluster observed) {
    ReplicaPlacement unknown = new ReplicaPlacement(observed, Map.of());
    List<ObservedPod> pods = observed.pods().stream().filter(ObservedPod::isServerStarted).toList();
    Map<String, List<Replicas>> all = new TreeMap<>();
    for (ObservedPod pod : pods) {
      Reading<AerospikeNodeInfo> node = observed.node(pod.name());
      String key = observed.clusterKey(pods.getFirst().name()).known().orElse("");
      var reported = node.flatMap(AerospikeNodeInfo::namespaces).known();
      if (reported.isEmpty()
          || !pod.ready()
          || !node.flatMap(one -> one.membership().stability())
              .is(new ClusterStableResponse.Stable(pods.size(), key))) {
        return unknown;
      }
      for (Map.Entry<String, ObservedNamespace> namespace : reported.get().entrySet()) {
        Optional<BigInteger> held = namespace.getValue().partitions().held().known();
        if (held.isEmpty() || willDropReplicas(namespace.getValue())) {
          return unknown;
        }
        all.computeIfAbsent(namespace.getKey(), _ -> new ArrayList<>())
            .add(new Replicas(pod, held.get(), !namespace.getValue().replicationFactor().is(1)));
      }
    }
    return pods.size() < RackTopology.of(observed).pods().size()
        ? unknown
        : new ReplicaPlacement(observed, all);
  }

  /**
   * Returns whether a lower replication factor may be waiting to take effect. The extra replicas
   * then protect nothing, because any node failure causes the rebalance that drops them.
   */
  private static boolean willDropReplicas(ObservedNamespace namespace) {
    return !namespace
        .configuredReplicationFactor()
        .flatMap(configured -> namespace.replicationFactor().map(now -> configured >= now))
        .is(true);
  }

  /**
   * Returns what the loss of each Kubernetes node and each zone would cause; empty while a pod is
   * missing or partitions migrate.
   */
  Optional<FaultTolerance> faultTolerance() {
    if (namespaces.isEmpty()) {
      return Optional.empty();
    }
    SortedMap<String, Integer> byNode = lost(namespaces.values(), ReplicaPlacement::machine);
    SortedMap<String, String> zones = new TreeMap<>();
    observed.status().faultTolerance().ifPresent(before -> zones.putAll(before.zones()));
    machines().forEach(node -> zones.put(node.host(), node.zone()));
    zones.keySet().retainAll(byNode.keySet());
    Function<ObservedPod, String> zoneOf = pod -> zones.getOrDefault(machine(pod), "");
    SortedMap<String, Integer> byZone = lost(namespaces.values(), zoneOf);
    if (byZone.containsKey("")) {
      byZone.clear();
    }
    return Optional.of(
        new FaultTolerance(
            byNode,
            byZone,
            outages(byNode.keySet(), ReplicaPlacement::machine),
            outages(byZone.keySet(), zoneOf),
            zones));
  }

  /** Returns the places without which too few servers would remain to form a cluster. */
  private List<String> outages(Set<String> places, Function<ObservedPod, String> placeOf) {
    List<ObservedPod> pods = observed.pods().stream().filter(ObservedPod::isServerStarted).toList();
    int minimum =
        pods.stream()
            .flatMap(pod -> observed.node(pod.name()).known().stream())
            .flatMap(node -> node.minClusterSize().stream())
            .reduce(1, Math::max);
    return places.stream()
        .filter(
            place ->
                pods.stream().map(placeOf).filter(other -> !other.equals(place)).count() < minimum)
        .toList();
  }

  /**
   * Reports each Kubernetes node that holds all replicas of some records, if the user could avoid
   * that.
   */
  List<Problem> problems() {
    ClusterSpec spec = observed.spec();
    // Caches and namespaces with replication factor 1 are not reported.
    List<List<Replicas>> valued =
        namespaces.entrySet().stream()
            .filter(one -> !spec.lifecycle().cacheNamespaces().contains(one.getKey()))
            .map(Map.Entry::getValue)
            .filter(replicas -> replicas.getFirst().hasCopies())
            .toList();
    SortedMap<String, Integer> byNode = lost(valued, ReplicaPlacement::machine);
    if (byNode.size() <= 1 && machines().filter(node -> !node.controlPlane()).count() <= 1) {
      return List.of();
    }
    return byNode.entrySet().stream()
        .filter(node -> node.getValue() > 0)
        .map(node -> replicasOnOneNode(node.getKey(), node.getValue()))
        .toList();
  }

  private Problem replicasOnOneNode(String machine, int percentage) {
    String place = "Kubernetes node " + machine;
    String pods =
        observed.pods().stream()
            .filter(pod -> machine(pod).equals(machine))
            .map(ObservedPod::name)
            .collect(Collectors.joining(", "));
    return new Problem(
        Reason.REPLICAS_ON_ONE_NODE,
        place,
        "%s holds all replicas of %s%% of the partitions, in %s"
            .formatted(place, percentage, pods));
  }

  /**
   * Returns, for each place, the percentage of partitions that have all their replicas there. A
   * place is a Kubernetes node or a zone. With several namespaces, the highest percentage counts.
   */
  private static SortedMap<String, Integer> lost(
      Collection<List<Replicas>> namespaces, Function<ObservedPod, String> placeOf) {
    SortedMap<String, Integer> percentages = new TreeMap<>();
    for (List<Replicas> all : namespaces) {
      int total = Math.max(1, count(all.stream()));
      for (Replicas one : all) {
        String place = placeOf.apply(one.pod());
        int kept = count(all.stream().filter(other -> !placeOf.apply(other.pod()).equals(place)));
        percentages.merge(place, Math.ceilDiv(100 * (total - kept), total), Math::max);
      }
    }
    return percentages;
  }

  private static int count(Stream<Replicas> replicas) {
    return replicas.map(Replicas::partitions).reduce(BigInteger.ZERO, BigInteger::or).bitCount();
  }

  private Stream<KubernetesNodeAddresses> machines() {
    return observed.unwatched().nodeAddresses().known().orElse(List.of()).stream();
  }

  private static String machine(ObservedPod pod) {
    return pod.nodeName().orElse("");
  }
}
