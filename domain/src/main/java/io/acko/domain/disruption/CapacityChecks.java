package io.acko.domain.disruption;

import io.acko.domain.aerospike.config.PairedNodeIds;
import io.acko.domain.aerospike.config.ServerConfig;
import io.acko.domain.failure.Reading;
import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.CapacitySetting;
import io.acko.domain.observation.ObservedNamespace;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.ObservedStorageUsage;
import io.acko.domain.spec.Rack;
import io.acko.domain.state.dynamicconfig.ReplicationFactors;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Checks that the Aerospike nodes have capacity for the data of a removed node, for more replicas,
 * or for their own data with smaller storage.
 */
public final class CapacityChecks {
  /** Partitions are distributed randomly, so a node may get 10% more than its even share. */
  private static final double UNEVENNESS = 1.1;

  private static final double PERCENT = 100;

  private CapacityChecks() {}

  static List<String> checkCapacity(SafetyContext context) {
    return NamespaceHealthChecks.names(context).stream()
        .filter(name -> NamespacePresence.isInSpec(context, name))
        .filter(
            name ->
                !NamespacePresence.podsWithNamespace(context, context.targets(), name).isEmpty())
        .flatMap(name -> checkCapacity(context, name))
        .toList();
  }

  private static Stream<String> checkCapacity(SafetyContext context, String namespace) {
    List<String> holders =
        NamespacePresence.podsWithNamespace(context, context.members(), namespace);
    List<String> staying =
        holders.stream().filter(pod -> !context.targets().contains(pod)).toList();
    // Fewer nodes than the replication factor keep fewer replicas.
    int replicas = replicas(context, namespace);
    Optional<Long> used =
        used(context, holders, namespace)
            .map(all -> all * Math.min(replicas, staying.size()) / replicas);
    return staying.stream()
        .filter(
            pod ->
                !hasRoom(
                    storage(context, pod, namespace), used, shares(context, staying, replicas)))
        .map(
            pod ->
                pod
                    + " has insufficient or unknown free capacity to take over data of namespace "
                    + namespace);
  }

  static List<String> checkNoRecordsEvicted(SafetyContext context) {
    SortedMap<String, String> risks = new TreeMap<>();
    for (String name : NamespaceHealthChecks.names(context)) {
      evictionWhileAway(context, name)
          .or(() -> evictionOnReturn(context, name))
          .filter(_ -> NamespacePresence.isInSpec(context, name))
          .ifPresent(risk -> risks.put(name, "namespace " + name + " " + risk));
    }
    return risks.isEmpty() ? List.of() : context.dataLossOverride().failures(risks);
  }

  /**
   * The other nodes restore the replication factor as soon as a node has left, even if it returns.
   * One that reaches an eviction threshold makes all of them delete records that have a TTL.
   */
  private static Optional<String> evictionWhileAway(SafetyContext context, String name) {
    List<String> holders = NamespacePresence.podsWithNamespace(context, context.members(), name);
    List<String> staying =
        holders.stream().filter(pod -> !context.targets().contains(pod)).toList();
    int replicas = replicas(context, name);
    // With one replica nothing is copied, and with one on every node nothing is missing.
    if (replicas == 1 || replicas >= holders.size() || staying.size() == holders.size()) {
      return Optional.empty();
    }
    double share = 1.0 / Math.max(replicas, shares(context, staying, replicas));
    return reachedThreshold(context, name, staying, share)
        .map(
            threshold ->
                "would reach %s without %s, and evict records; keep more pods, or use spec.enableDynamicConfigUpdate to raise that threshold or set it to 0, while no other change needs a restart"
                    .formatted(threshold, String.join(", ", context.targets())));
  }

  /**
   * A server that starts applies the cutoff of the last eviction again, also to records that were
   * written after it: when it loads its files, or to those that it has received by then (8.1.2).
   */
  private static Optional<String> evictionOnReturn(SafetyContext context, String name) {
    return storages(context, context.members(), name).stream()
        .map(ObservedStorageUsage::evictionCutoff)
        .max(Instant::compareTo)
        .filter(cutoff -> context.targetsReturn() && cutoff.isAfter(context.now()))
        .map(
            cutoff ->
                "has evicted records, and a server that starts drops all that expire before %s; wait until then, or run asinfo -v 'eviction-reset:namespace=%s' in one pod"
                    .formatted(cutoff, name));
  }

  /**
   * Returns the parameter of an eviction threshold that one of the pods may reach.
   *
   * @param share the part of the namespace's present data and indexes that each of them will hold
   */
  private static Optional<String> reachedThreshold(
      SafetyContext context, String namespace, List<String> pods, double share) {
    List<ObservedStorageUsage> all = storages(context, context.members(), namespace);
    double data =
        share
            * UNEVENNESS
            * all.stream()
                .mapToDouble(node -> node.usedBytes().known().orElse(Long.MAX_VALUE))
                .sum();
    // The server rounds the percentage down.
    double indexes =
        share
            * UNEVENNESS
            * all.stream()
                .mapToDouble(node -> (node.indexesPercent() + 1) / PERCENT * indexBudget(node))
                .sum();
    for (ObservedStorageUsage node : storages(context, pods, namespace)) {
      if (reaches(node, CapacitySetting.EVICT_USED, data, node.totalBytes().known().orElse(0L))) {
        return Optional.of("evict-used-pct");
      }
      if (indexBudget(node) > 0
          && reaches(node, CapacitySetting.EVICT_INDEXES_MEMORY, indexes, indexBudget(node))) {
        return Optional.of("evict-indexes-memory-pct");
      }
    }
    return Optional.empty();
  }

  private static boolean reaches(
      ObservedStorageUsage node, CapacitySetting threshold, double bytes, double capacity) {
    return node.evictionThreshold(threshold)
        .filter(percent -> bytes * PERCENT >= capacity * percent)
        .isPresent();
  }

  private static double indexBudget(ObservedStorageUsage node) {
    return node.settings().getOrDefault(CapacitySetting.INDEXES_MEMORY_BUDGET, 0L);
  }

  private static List<ObservedStorageUsage> storages(
      SafetyContext context, List<String> pods, String namespace) {
    return pods.stream().flatMap(pod -> storage(context, pod, namespace).stream()).toList();
  }

  /** Returns whether the other nodes are enough, and have the room, for all replicas. */
  static boolean canRestoreReplicas(SafetyContext context, String namespace) {
    int staying =
        NamespacePresence.podsWithNamespace(context, context.members(), namespace).size()
            - context.targets().size();
    return staying >= replicas(context, namespace)
        && checkCapacity(context, namespace).findAny().isEmpty();
  }

  private static int shares(SafetyContext context, List<String> pods, int replicas) {
    return PairedNodeIds.shares(
        pods.stream().map(pod -> context.node(pod).flatMap(AerospikeNodeInfo::nodeId)).toList(),
        replicas);
  }

  private static int replicas(SafetyContext context, String namespace) {
    return NamespaceHealthChecks.values(context, namespace, ObservedNamespace::replicationFactor)
        .reduce(1, Math::max);
  }

  /**
   * Describes the nodes that lack the room for a higher replication factor. Only running nodes and
   * their current storage count, because the factor takes effect before the rest of the spec.
   */
  public static List<String> checkMoreReplicas(SafetyContext context) {
    return ReplicationFactors.of(context.spec()).byNamespace().entrySet().stream()
        .flatMap(one -> checkMoreReplicas(context, one.getKey(), one.getValue()))
        .toList();
  }

  private static Stream<String> checkMoreReplicas(
      SafetyContext context, String namespace, int factor) {
    List<String> holders =
        context.members().stream()
            .filter(pod -> storage(context, pod, namespace).isPresent())
            .toList();
    int nodes = Math.min(shares(context, holders, factor), context.spec().size());
    int desired = Math.min(factor, nodes);
    int replicas = replicas(context, namespace);
    // A member that is away will return, and the others may not have copied its records yet.
    int members =
        Math.max(
            holders.size(),
            context
                .operatorState()
                .disruption()
                .lastStable()
                .map(stable -> stable.pods().size())
                .orElse(0));
    // Once one node has the new factor, the others must get it too, or migrations stall.
    if (holders.isEmpty()
        || Math.min(factor, Math.min(members, context.spec().size())) <= replicas
        || NamespaceHealthChecks.values(
                context, namespace, ObservedNamespace::configuredReplicationFactor)
            .anyMatch(configured -> configured >= factor)) {
      return Stream.empty();
    }
    double growth = (double) members / holders.size() * desired / replicas;
    Optional<Long> used = used(context, holders, namespace).map(all -> Math.round(all * growth));
    boolean evicts =
        reachedThreshold(context, namespace, holders, growth / nodes).isPresent()
            && !context.dataLossOverride().covers(namespace);
    return holders.stream()
        .filter(pod -> evicts || !hasRoom(storage(context, pod, namespace), used, nodes))
        .map(
            pod ->
                "%s has insufficient or unknown free capacity for replication factor %d in namespace %s"
                    .formatted(pod, factor, namespace));
  }

  /** Returns whether the spec gives the namespace an eviction threshold. */
  public static boolean mayEvict(SafetyContext context, String namespace) {
    return context.spec().racks().stream()
        .flatMap(rack -> DesiredCapacity.of(context, rack, namespace).stream())
        .anyMatch(DesiredCapacity::hasEvictionThreshold);
  }

  /** Returns the namespaces that the spec shrinks until a node would evict or stop writes. */
  public static Stream<String> tooSmall(SafetyContext context) {
    return context.spec().racks().stream().flatMap(rack -> tooSmall(context, rack));
  }

  /** A rack is compared with its own pods, and a new one with those whose records it will get. */
  private static Stream<String> tooSmall(SafetyContext context, Rack rack) {
    String hash = ServerConfig.of(context.spec(), rack).hash();
    List<ObservedPod> pods = context.observed().pods();
    boolean isNew = pods.stream().noneMatch(pod -> pod.rack() == rack.id());
    return pods.stream()
        .filter(pod -> (isNew || pod.rack() == rack.id()) && !pod.runningHash().equals(hash))
        .flatMap(
            pod -> context.node(pod.name()).flatMap(AerospikeNodeInfo::namespaces).known().stream())
        .flatMap(namespaces -> namespaces.entrySet().stream())
        .filter(running -> isTooSmall(context, rack, running.getKey(), running.getValue()))
        .map(Map.Entry::getKey);
  }

  /** Counts master records, because the other figures change while a node restarts. */
  private static boolean isTooSmall(
      SafetyContext context, Rack rack, String name, ObservedNamespace running) {
    double recordBytes =
        (double) running.storage().usedBytes().known().orElse(0L)
            / Math.max(1, running.objects().known().orElse(0L));
    long records = NamespaceHealthChecks.recordCounts(context).getOrDefault(name, 0L);
    int factor = ReplicationFactors.of(context.spec()).byNamespace().getOrDefault(name, 1);
    double share = (double) factor / Math.max(factor, context.members().size());
    return DesiredCapacity.of(context, rack, name)
        .filter(desired -> desired.bytes() > 0)
        .filter(desired -> desired.bytes() < running.storage().configuredBytes())
        .filter(desired -> records * recordBytes * share * UNEVENNESS >= desired.limitBytes())
        .isPresent();
  }

  /**
   * Returns whether a namespace can hold the records of a backup; empty if a node did not report
   * its storage. Existing records are assumed to be replaced. There is no margin, so that the
   * cluster from which a backup was taken can restore it.
   *
   * @param nodes the namespace on each node
   * @param bytes the size of one replica of the records
   */
  public static Optional<Boolean> hasRoomFor(List<ObservedNamespace> nodes, long bytes) {
    if (nodes.stream()
        .anyMatch(
            node ->
                node.storage()
                    .totalBytes()
                    .flatMap(_ -> node.replicationFactor())
                    .known()
                    .isEmpty())) {
      return Optional.empty();
    }
    return Optional.of(
        nodes.stream()
            .allMatch(
                node ->
                    !node.isFull()
                        && hasRoom(
                            Optional.of(node.storage()),
                            node.replicationFactor()
                                .known()
                                .map(factor -> (long) (bytes * factor / UNEVENNESS)),
                            nodes.size())));
  }

  /** Returns the bytes used on all nodes together; empty if any node did not report them. */
  private static Optional<Long> used(
      SafetyContext context, List<String> holders, String namespace) {
    long sum = 0;
    for (String member : holders) {
      Optional<Long> used =
          storage(context, member, namespace).flatMap(one -> one.usedBytes().known());
      if (used.isEmpty()) {
        return Optional.empty();
      }
      sum += used.get();
    }
    return Optional.of(sum);
  }

  private static Optional<ObservedStorageUsage> storage(
      SafetyContext context, String member, String namespace) {
    return context
        .node(member)
        .flatMap(node -> node.namespaces())
        .known()
        .map(all -> all.get(namespace))
        .map(ObservedNamespace::storage);
  }

  private static boolean hasRoom(
      Optional<ObservedStorageUsage> storage, Optional<Long> used, int staying) {
    if (storage.isEmpty() || used.isEmpty() || staying < 1) {
      return false;
    }
    ObservedStorageUsage one = storage.get();
    double share = used.get() * UNEVENNESS / staying;
    return isBelowUsedLimit(
            one.totalBytes(), share, one.usedPercentLimit().map(_ -> one.limitPercent()))
        && isAboveAvailableLimit(one, share)
        && isMemoryLimitKnown(one);
  }

  private static boolean isBelowUsedLimit(
      Reading<Long> total, double share, Reading<Integer> limit) {
    return total
        .flatMap(bytes -> limit.map(most -> share * PERCENT <= bytes * (double) most))
        .is(true);
  }

  /**
   * Checks stop-writes-avail-pct, assuming that added data takes the same amount of free blocks.
   */
  private static boolean isAboveAvailableLimit(ObservedStorageUsage one, double share) {
    return one.availablePercentLimit() instanceof Reading.Known(Integer least)
        && one.availablePercent() instanceof Reading.Known(Integer free)
        && one.totalBytes() instanceof Reading.Known(Long total)
        && one.usedBytes() instanceof Reading.Known(Long used)
        && (least == 0 || free - (share - used) * PERCENT / total >= least);
  }

  /** An unknown memory limit could trigger stop-writes. */
  private static boolean isMemoryLimitKnown(ObservedStorageUsage one) {
    return one.systemMemoryPercentLimit().known().isPresent();
  }
}
