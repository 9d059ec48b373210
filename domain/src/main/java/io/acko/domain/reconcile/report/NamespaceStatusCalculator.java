package io.acko.domain.reconcile.report;

import static io.acko.domain.capacity.Headroom.NEARLY_FULL;
import static io.acko.domain.capacity.Headroom.WARNING_END;

import io.acko.domain.capacity.Assessment;
import io.acko.domain.capacity.ClusterCapacity;
import io.acko.domain.capacity.DeadRecords;
import io.acko.domain.capacity.Limit;
import io.acko.domain.capacity.NamespaceLimits;
import io.acko.domain.failure.Reading;
import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.CapacitySetting;
import io.acko.domain.observation.ClusterStableResponse;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedNamespace;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.ObservedStorageUsage;
import io.acko.domain.observation.ServiceFault;
import io.acko.domain.state.dynamicconfig.ReplicationFactors;
import io.acko.domain.status.ConditionType;
import io.acko.domain.status.NamespaceStatus;
import io.acko.domain.status.NamespaceStatus.DiskPeak;
import io.acko.domain.status.Reason;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Computes the usage and the capacity problems of each Aerospike namespace. A stored value is
 * updated only when the measurement has moved by a minimum step, so that ordinary client load
 * causes no status writes.
 */
public final class NamespaceStatusCalculator {
  /** The change of usage, in percentage points, that is worth a status write. */
  private static final int USAGE_STEP = 5;

  /**
   * Below this record count every change is written, because a new user expects to see the first
   * records.
   */
  public static final int EXACT_RECORDS = 10;

  /**
   * The smallest change of a large record count that is written to the status. The count must also
   * have changed by the fraction {@link #RECORD_STEP}.
   */
  private static final int MIN_RECORD_STEP = 1000;

  private static final double RECORD_STEP = 0.1;

  private record Node(AerospikeNodeInfo info, ObservedNamespace namespace) {
    ObservedStorageUsage storage() {
      return namespace.storage();
    }

    int used() {
      return storage().usedPercent().known().orElse(0);
    }

    int limitPercent() {
      return NamespaceLimits.of(storage()).limitPercent();
    }

    double fractionOfLimit() {
      return (double) used() / Math.max(1, limitPercent());
    }
  }

  private final ObservedCluster observed;
  private final List<Node> nodes;
  private final Optional<NamespaceStatus> before;

  private NamespaceStatusCalculator(
      ObservedCluster observed, List<Node> nodes, Optional<NamespaceStatus> before) {
    this.observed = observed;
    this.nodes = nodes;
    this.before = before;
  }

  /** Returns the status of each namespace. It stays the same while no node reports any usage. */
  public static SortedMap<String, NamespaceStatus> of(
      ObservedCluster observed, SortedMap<String, NamespaceStatus> before) {
    return of(observed, before, /* exact= */ false);
  }

  /**
   * Returns the status of each namespace. With {@code exact}, even a small change of the record
   * count is included.
   */
  static SortedMap<String, NamespaceStatus> of(
      ObservedCluster observed, SortedMap<String, NamespaceStatus> before, boolean exact) {
    SortedMap<String, List<Node>> byNamespace = new TreeMap<>();
    for (ObservedPod pod : observed.pods()) {
      Reading<AerospikeNodeInfo> info = observed.node(pod.name());
      for (Map.Entry<String, ObservedNamespace> namespace :
          info.flatMap(AerospikeNodeInfo::namespaces).known().orElseGet(TreeMap::new).entrySet()) {
        if (namespace.getValue().storage().usedPercent().known().isPresent()) {
          byNamespace
              .computeIfAbsent(namespace.getKey(), _ -> new ArrayList<>())
              .add(new Node(info.known().orElseThrow(), namespace.getValue()));
        }
      }
    }
    if (byNamespace.isEmpty() && !ClusterHealth.isHibernated(observed)) {
      return before;
    }
    SortedMap<String, NamespaceStatus> all = new TreeMap<>();
    byNamespace.forEach(
        (name, nodes) ->
            all.put(
                name,
                new NamespaceStatusCalculator(
                        observed, nodes, Optional.ofNullable(before.get(name)))
                    .status(name, exact)));
    return all;
  }

  private NamespaceStatus status(String name, boolean exact) {
    long migrating = sum(namespace -> namespace.partitions().migrating());
    long records = sum(ObservedNamespace::masterObjects);
    long stored = before.map(NamespaceStatus::records).orElse(0L);
    // The sum of the nodes' master records is the true record count only if every member has
    // responded and nothing migrates.
    boolean complete =
        migrating == 0
            && nodes.stream().allMatch(node -> node.namespace().clusterSize().is(nodes.size()));
    boolean changed =
        stored < EXACT_RECORDS
            || Math.abs(records - stored) >= Math.max(MIN_RECORD_STEP, stored * RECORD_STEP);
    return usage(name)
        .withCounts(complete && (exact || changed) ? records : stored, migrating, diskPeak(exact));
  }

  /**
   * Updates the highest disk usage seen so far. A starting server can load deleted records from its
   * disk, and the operator estimates their size from these peaks. {@code copyBytes} is the peak for
   * one copy of all records, and {@code nodeBytes} is the peak on a single node.
   */
  private DiskPeak diskPeak(boolean exact) {
    DiskPeak peak = before.map(NamespaceStatus::diskPeak).orElse(DiskPeak.NONE);
    long copyBytes = peak.copyBytes();
    long nodeBytes = peak.nodeBytes();
    // The peak per copy is updated only in a stable cluster. During a migration a node holds extra
    // partitions, which it would not load after a restart.
    boolean stable =
        isSettled() && observed.status().trueCondition(ConditionType.RECONCILING).isEmpty();
    for (Node node : nodes) {
      ObservedStorageUsage storage = node.storage();
      if (storage.files() + storage.devices() == 0 || node.used() == 0) {
        continue;
      }
      long step = storage.totalBytes().known().orElse(0L) * USAGE_STEP / 100;
      long occupied = storage.occupiedBytes();
      double share = node.namespace().share();
      if (stable && occupied >= copyBytes * share + step) {
        copyBytes = Math.round(occupied / share);
        nodeBytes = Math.max(occupied, nodeBytes);
      } else if (occupied >= nodeBytes + step) {
        nodeBytes = occupied;
      }
    }
    if (nodeBytes == 0) {
      return peak;
    }
    // The used bytes are updated only when the status is written anyway. Every large change of the
    // usage causes such a write.
    long usedBytes = exact && isSettled() ? peakUsedBytes(peak.usedBytes()) : peak.usedBytes();
    return new DiskPeak(copyBytes, nodeBytes, usedBytes, hasLargeTruncation(peak));
  }

  /**
   * Returns whether a truncation has removed many records. Once true, the answer stays true until
   * the cluster is stable and no server reports a truncation.
   */
  private boolean hasLargeTruncation(DiskPeak stored) {
    boolean isTruncated = nodes.stream().anyMatch(node -> node.storage().contents().truncated());
    if (before.isEmpty()) {
      return isTruncated;
    }
    if (!isSettled()) {
      return stored.largeTruncation();
    }
    return nodes.stream()
        .anyMatch(
            node ->
                DeadRecords.isTruncationLarge(node.namespace(), stored, (double) usedByOneCopy()));
  }

  private long usedByOneCopy() {
    double copies = nodes.stream().mapToDouble(node -> node.namespace().share()).sum();
    return Math.round(sum(namespace -> namespace.storage().usedBytes()) / copies);
  }

  /**
   * Returns the peak size of one copy of the records. If no server reports a delete, truncation or
   * record eviction, the current size is the peak. Any decrease then came from expired records,
   * which a restart does not bring back.
   */
  private long peakUsedBytes(long stored) {
    long used = usedByOneCopy();
    return nodes.stream().anyMatch(node -> node.namespace().hasDeletes())
        ? Math.max(stored, used)
        : used;
  }

  private long sum(Function<ObservedNamespace, Reading<Long>> count) {
    return nodes.stream().mapToLong(node -> count.apply(node.namespace()).known().orElse(0L)).sum();
  }

  /**
   * Returns the usage of the fullest node, or the stored status if little has changed. The caller
   * fills in the counts and the disk peak.
   */
  private NamespaceStatus usage(String name) {
    List<ServiceFault> stopped =
        observed.aerospike().service().faults().stream()
            .filter(fault -> fault.stopsWrites() && fault.namespace().equals(name))
            .toList();
    Node fullest = Collections.max(nodes, Comparator.comparingDouble(Node::fractionOfLimit));
    Optional<Reason> cause =
        stopped.stream().map(ServiceFault::reason).min(Comparator.naturalOrder());
    // No new warning starts while a node is missing or partitions migrate. A stored warning can end
    // only when all nodes are present.
    Optional<Reason> warning =
        isSettled()
            ? warning(name)
            : before
                .flatMap(NamespaceStatus::warning)
                .flatMap(stored -> hasAllNodes() ? remainderOf(stored, name) : Optional.of(stored));
    List<String> pods = stopped.stream().map(ServiceFault::pod).distinct().toList();
    List<String> sets =
        nodes.stream()
            .flatMap(node -> node.storage().fullSets().keySet().stream())
            .distinct()
            .sorted()
            .limit(10)
            .toList();
    return before
        .filter(old -> old.stopWrites().equals(cause) && old.warning().equals(warning))
        .filter(old -> old.stopWritesPods().equals(pods) && old.fullSets().equals(sets))
        .filter(old -> Math.abs(old.usedPercent() - fullest.used()) < USAGE_STEP)
        // Racks can differ in storage size, and their nodes can alternate as the fullest. The
        // stored size and limit therefore stay as long as any node has them.
        .filter(
            old ->
                nodes.stream()
                    .map(Node::storage)
                    .anyMatch(
                        one ->
                            one.totalBytes().is(old.totalBytes())
                                && NamespaceLimits.of(one).shownPercent() == old.limitPercent()))
        .orElseGet(
            () ->
                new NamespaceStatus(
                    fullest.used(),
                    NamespaceLimits.of(fullest.storage()).shownPercent(),
                    fullest.storage().totalBytes().known().orElse(0L),
                    cause,
                    pods,
                    sets,
                    warning,
                    0,
                    0,
                    DiskPeak.NONE,
                    before.flatMap(NamespaceStatus::deletesAfterCrash)));
  }

  /** Returns what is left of a stored warning. It can become milder, but not more severe. */
  private Optional<Reason> remainderOf(Reason stored, String name) {
    return warning(name).map(now -> stored == Reason.NO_ROOM_FOR_NODE_LOSS ? stored : now);
  }

  private boolean hasAllNodes() {
    return nodes.size() == observed.pods().size() && nodes.size() >= observed.spec().size();
  }

  /**
   * Returns whether all nodes respond and report a stable cluster. While a node is missing or
   * partitions migrate, the usage is misleading, because nodes hold more records than usual.
   */
  private boolean isSettled() {
    return hasAllNodes()
        && nodes.stream()
            .allMatch(
                node ->
                    node.info()
                        .membership()
                        .stability()
                        .map(ClusterStableResponse.Stable.class::isInstance)
                        .is(true));
  }

  private Optional<Reason> warning(String name) {
    Optional<Reason> previous = before.flatMap(NamespaceStatus::warning);
    double data =
        nodes.stream()
            .filter(node -> !isLimitedByEviction(node))
            .mapToDouble(Node::fractionOfLimit)
            .max()
            .orElse(0);
    double indexes =
        nodes.stream()
            .filter(node -> !evicts(node, CapacitySetting.EVICT_INDEXES_MEMORY))
            .mapToDouble(node -> node.storage().indexesPercent() / 100.0)
            .max()
            .orElse(0);
    double fraction = Math.max(data, indexes);
    boolean wasNearlyFull = previous.filter(old -> old != Reason.NO_ROOM_FOR_NODE_LOSS).isPresent();
    if (fraction >= NEARLY_FULL * (wasNearlyFull ? WARNING_END : 1)) {
      return Optional.of(
          data >= NEARLY_FULL * WARNING_END ? Reason.NEARLY_FULL : Reason.INDEXES_NEARLY_FULL);
    }
    // Stop-writes and record evictions are reported as problems of their own.
    if (previous.isEmpty() && nodes.stream().anyMatch(node -> node.namespace().isFull())) {
      return Optional.empty();
    }
    if (nodes.stream()
        .allMatch(
            node ->
                isLimitedByEviction(node) || evicts(node, CapacitySetting.EVICT_INDEXES_MEMORY))) {
      return Optional.empty();
    }
    if (!previous.equals(Optional.of(Reason.NO_ROOM_FOR_NODE_LOSS)) && isLoweringFactor(name)) {
      return Optional.empty();
    }
    return nodeLoss(observed, name, previous.isPresent() ? 1 / WARNING_END : 1)
        .map(_ -> Reason.NO_ROOM_FOR_NODE_LOSS);
  }

  /**
   * Returns a forecast in which losing one node stops writes, if there is one. The current usage is
   * first multiplied by {@code growth}.
   */
  static Optional<Assessment> nodeLoss(ObservedCluster observed, String name, double growth) {
    return capacity(observed).map(measured -> measured.grownBy(growth)).stream()
        .flatMap(
            cluster -> observed.pods().stream().map(pod -> cluster.whileAway(List.of(pod.name()))))
        .filter(loss -> loss.breaches(Limit.Outcome.STOPS_WRITES).containsKey(name))
        .findFirst();
  }

  /**
   * Measures the cluster for a forecast in which no server starts; empty if the usage is unknown.
   */
  static Optional<ClusterCapacity> capacity(ObservedCluster observed) {
    List<String> pods = observed.pods().stream().map(ObservedPod::name).toList();
    List<String> caches = observed.spec().lifecycle().cacheNamespaces();
    // Instant.MAX is a placeholder. The time affects only the records that a starting server
    // evicts.
    return ClusterCapacity.of(observed, pods, Instant.MAX)
        .known()
        .map(measured -> measured.acceptingEvictions(caches::contains));
  }

  /**
   * Returns whether a change lowers the replication factor. The nodes then still store replicas
   * that they are about to drop, so the forecast for the loss of a node would be a false alarm.
   */
  private boolean isLoweringFactor(String name) {
    int desired = ReplicationFactors.of(observed.spec()).byNamespace().getOrDefault(name, 0);
    return observed
        .resource()
        .appliedSpec()
        .map(applied -> ReplicationFactors.of(applied).byNamespace().get(name))
        .filter(factor -> factor > desired)
        .isPresent();
  }

  /**
   * Returns whether record eviction keeps the usage below the stop-writes limit. That is normal for
   * a cache, so it needs no warning.
   */
  private static boolean isLimitedByEviction(Node node) {
    long threshold = node.storage().settings().getOrDefault(CapacitySetting.EVICT_USED, 0L);
    return evicts(node, CapacitySetting.EVICT_USED)
        && threshold < node.limitPercent()
        && node.used() < threshold + USAGE_STEP;
  }

  private static boolean evicts(Node node, CapacitySetting threshold) {
    return node.storage().evictionThreshold(threshold).isPresent();
  }
}
