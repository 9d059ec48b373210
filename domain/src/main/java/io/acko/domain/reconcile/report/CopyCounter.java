package io.acko.domain.reconcile.report;

import io.acko.domain.json.JsonObject;
import io.acko.domain.observation.AerospikeEndpoint;
import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedNamespace;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.ObservedStorageUsage;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.state.storage.NonPersistentNamespaces;
import io.acko.domain.status.Copies;
import io.acko.domain.status.DisruptionState;
import io.acko.domain.status.StableClusterSnapshot;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Counts how many complete copies of each Aerospike namespace are on running servers.
 *
 * <p>Each server reports a partition map. The map lists the partitions for which the server is the
 * acting master, or a replica with no migration pending (server 8.1.2). Each listed partition
 * normally counts as one complete copy.
 *
 * <p>The acting master is the server that currently takes the writes of a partition. It can lack
 * records if all replicas had left or the cluster was split. The maps do not show that. The class
 * infers it from the nodes that left since the cluster was last stable, and then reports the count
 * as unknown.
 */
final class CopyCounter {
  private final StatusInput input;
  private final ObservedCluster observed;
  private final DisruptionState state;
  private final Optional<ClusterSpec> applied;

  /** The servers that have a partition map, by pod. A server that is still starting has no map. */
  private final SortedMap<String, AerospikeNodeInfo> servers = new TreeMap<>();

  private CopyCounter(StatusInput input, Optional<ClusterSpec> applied) {
    this.applied = applied;
    this.input = input;
    observed = input.inEffect();
    state = input.operatorState().disruption();
    for (ObservedPod pod : observed.pods()) {
      observed
          .node(pod.name())
          .known()
          .filter(node -> !node.migrations().partitionGeneration().is(-1L))
          .ifPresent(node -> servers.put(pod.name(), node));
    }
  }

  /**
   * Returns the copies by namespace. The result is empty before the cluster was first stable, or
   * while it hibernates.
   *
   * @param applied the applied spec of the status that is being computed
   */
  static SortedMap<String, Copies> of(StatusInput input, Optional<JsonObject> applied) {
    SortedMap<String, Copies> all = new TreeMap<>();
    Optional<StableClusterSnapshot> stable = input.operatorState().disruption().lastStable();
    if (stable.isEmpty() || input.operatorState().hibernation().isPresent()) {
      return all;
    }
    CopyCounter counter = new CopyCounter(input, applied.map(input.observed().spec()::version));
    Set<String> namespaces = new TreeSet<>(stable.get().replicas().keySet());
    counter
        .servers
        .values()
        .forEach(
            node -> node.namespaces().known().ifPresent(own -> namespaces.addAll(own.keySet())));
    namespaces.forEach(name -> all.put(name, counter.copies(name, stable.get())));
    return all;
  }

  private Copies copies(String namespace, StableClusterSnapshot stable) {
    Optional<String> doubt = outdatedMaps().or(() -> incompleteMasters(namespace, stable));
    if (doubt.isPresent()) {
      return new Copies.Unknown(doubt.get());
    }
    SortedMap<String, BigInteger> maps = new TreeMap<>();
    List<ObservedStorageUsage> storage = new ArrayList<>();
    Set<String> migrating = new TreeSet<>();
    for (Map.Entry<String, AerospikeNodeInfo> server : servers.entrySet()) {
      ObservedNamespace reported =
          server.getValue().namespaces().known().orElseThrow().get(namespace);
      if (reported == null) {
        continue;
      }
      Optional<BigInteger> held = reported.partitions().held().known();
      if (held.isEmpty()) {
        return new Copies.Unknown(server.getKey() + " reports no partition map");
      }
      if (dropsReplicas(reported)) {
        return new Copies.Unknown("the replication factor is being lowered");
      }
      maps.put(server.getKey(), held.get());
      storage.add(reported.storage());
      if (!reported.partitions().migrating().is(0L)) {
        migrating.add(server.getKey());
      }
    }
    return count(maps, migrating, uncountedServers(stable), medium(namespace, storage));
  }

  /**
   * Returns whether the replication factor is being lowered. The extra replicas cannot be counted,
   * because the next rebalance drops them at once.
   */
  private static boolean dropsReplicas(ObservedNamespace namespace) {
    int effective = namespace.replicationFactor().known().orElse(0);
    return namespace.configuredReplicationFactor().known().orElse(effective) < effective;
  }

  /**
   * Counts the copies of the partition that has the fewest.
   *
   * @param maps the partition map of each server, by pod, with a bit for each partition that it
   *     lists
   * @param migrating the pods that have migrations pending in this namespace
   * @param uncounted the pods that report no map, but may have accepted writes in a separate
   *     cluster
   */
  private static Copies count(
      SortedMap<String, BigInteger> maps,
      Set<String> migrating,
      List<String> uncounted,
      Copies.Medium medium) {
    // Element n has a bit for each partition with more than n copies.
    BigInteger[] moreThan = new BigInteger[maps.size() + 1];
    Arrays.fill(moreThan, BigInteger.ZERO);
    for (BigInteger held : maps.values()) {
      for (int n = maps.size(); n > 0; n--) {
        // If a partition had at least n copies, a copy on this server makes it more than n.
        moreThan[n] = moreThan[n].or(moreThan[n - 1].and(held));
      }
      moreThan[0] = moreThan[0].or(held);
    }
    BigInteger all = moreThan[0];
    if (all.signum() == 0) {
      return new Copies.Unknown("no server reports a partition");
    }
    // If moreThan[n] equals "all", every listed partition has more than n copies. For example,
    // partition A has three copies and B has two. The array then starts with {A, B}, {A, B}, {A}.
    // Two elements equal "all", so there are two complete copies.
    int complete = (int) Stream.of(moreThan).filter(all::equals).count();
    // An uncounted server may have the only copy of a write, so the user must not stop it. A
    // result of several copies names no pods and would hide that risk, so it becomes unknown. A
    // result of one copy names the pods that must not stop, and includes the uncounted servers.
    if (complete > 1) {
      return uncounted.isEmpty()
          ? new Copies.Counted(complete, medium, List.of())
          : new Copies.Unknown(uncounted.getFirst() + " may be running outside the cluster");
    }
    // A sole holder is a server with the only complete copy of some partition. A migrating server
    // counts as one too. After a network split that the operator missed, the server may have the
    // only copy of a write, even if its map does not list the partition.
    List<String> soleHolders =
        maps.entrySet().stream()
            .filter(
                map ->
                    migrating.contains(map.getKey())
                        || map.getValue().andNot(moreThan[1]).signum() != 0)
            .map(Map.Entry::getKey)
            .toList();
    return new Copies.Counted(
        complete,
        medium,
        Stream.concat(soleHolders.stream(), uncounted.stream()).sorted().toList());
  }

  /**
   * Returns why the partition maps cannot be trusted; empty if they come from all members of one
   * cluster.
   */
  private Optional<String> outdatedMaps() {
    if (servers.isEmpty()) {
      return Optional.of("no server responds");
    }
    if (input.removedPod()
        || !servers.values().stream().allMatch(node -> node.migrations().allowed().is(true))) {
      return Optional.of("the membership is changing");
    }
    if (servers.keySet().stream().map(observed::clusterKey).distinct().count() > 1) {
      return Optional.of("the cluster is split");
    }
    boolean allRespond =
        servers.values().stream()
            .allMatch(
                node ->
                    node.membership().size().is(servers.size())
                        && node.namespaces().known().isPresent());
    return allRespond ? Optional.empty() : Optional.of("a member does not respond");
  }

  /** Returns why a server may lack writes of a partition that its map lists. */
  private Optional<String> incompleteMasters(String namespace, StableClusterSnapshot stable) {
    if (state.outOfBlocks().containsKey(namespace)) {
      return Optional.of("a full replica may lack writes");
    }
    List<String> lost = List.copyOf(state.lostNodes().keySet());
    // A pod that got the namespace through its restart had no replica of it when it left.
    boolean leftWithoutIt =
        !stable.replicas().containsKey(namespace)
            && servers.keySet().containsAll(lost)
            && RestartHistory.lostAgain(input).isEmpty();
    if (!lost.isEmpty()
        && !leftWithoutIt
        && input.facts().ofCurrentSpec().records().couldHoldAllCopies(lost, namespace)) {
      return Optional.of("all replicas of some records may have left");
    }
    boolean migrating =
        !servers.values().stream().allMatch(node -> node.migrations().partitionsRemaining().is(0L));
    // During a network split the nodes stay ready, so none is listed as lost. The sign of a past
    // split is a new cluster key with the same members.
    boolean formedAgain =
        lost.isEmpty()
            && servers.keySet().equals(stable.pods().keySet())
            && !observed.clusterKey(servers.firstKey()).is(stable.clusterKey());
    if (migrating
        && (formedAgain || lost.stream().anyMatch(pod -> hasRejoinedWithoutRestart(pod, stable)))) {
      return Optional.of("the nodes may have unmerged writes");
    }
    return Optional.empty();
  }

  private boolean hasRejoinedWithoutRestart(String name, StableClusterSnapshot stable) {
    return servers.containsKey(name)
        && observed.pod(name).filter(pod -> isSameRun(pod, stable)).isPresent();
  }

  /**
   * Returns whether the server container is known not to have restarted since the cluster was last
   * stable.
   */
  private static boolean isSameRun(ObservedPod pod, StableClusterSnapshot stable) {
    Optional<String> run = pod.containers().containerRunId();
    return run.isPresent() && run.get().equals(stable.containers().get(pod.name()));
  }

  /** Returns the pods that report no map, but may have accepted writes in a separate cluster. */
  private List<String> uncountedServers(StableClusterSnapshot stable) {
    return observed.pods().stream()
        .filter(pod -> !servers.containsKey(pod.name()) && !pod.terminating())
        .filter(
            pod ->
                mayHaveServed(pod, stable) || RestartHistory.lostAgain(input).contains(pod.name()))
        .map(ObservedPod::name)
        .toList();
  }

  private boolean mayHaveServed(ObservedPod pod, StableClusterSnapshot stable) {
    return switch (pod.server()) {
      case READY, JOINING -> true;
      case RUNNING -> isSameRun(pod, stable) || !isKnownToBeStarting(pod);
      // If the pod was a member, its server has started, and ABSENT comes from an outdated cache.
      case ABSENT -> pod.uid().equals(stable.pods().get(pod.name()));
      // A server counts as stopped if neither the other nodes, the operator nor Kubernetes can
      // reach it.
      case ENDED, UNKNOWN -> false;
    };
  }

  /**
   * Returns whether the server refuses connections or answers without a map, as it does while
   * starting. A server that is merely unreachable may be serving clients.
   *
   * <p>{@link #uncountedServers} tests only pods that report no map. If such a server has answered
   * at all, it has therefore answered without a map.
   */
  private boolean isKnownToBeStarting(ObservedPod pod) {
    return observed
        .node(pod.name())
        .unknownReason()
        .map(AerospikeEndpoint.CONNECTION_REFUSED::equals)
        .orElse(true); // The server has answered.
  }

  /**
   * Returns where the namespace is stored. A server reports only whether it uses files or devices,
   * so the spec must show whether they are on PVCs. Both the applied and the desired spec are
   * checked, because a pod can run either.
   */
  private Copies.Medium medium(String namespace, List<ObservedStorageUsage> storage) {
    if (storage.stream().allMatch(one -> one.files() + one.devices() == 0)) {
      return Copies.Medium.MEMORY;
    }
    boolean ephemeral =
        Stream.concat(Stream.of(observed.spec()), applied.stream())
            .distinct()
            .anyMatch(
                spec ->
                    NonPersistentNamespaces.causes(spec, observed.names()).containsKey(namespace));
    return ephemeral ? Copies.Medium.EPHEMERAL : Copies.Medium.PERSISTENT;
  }
}
