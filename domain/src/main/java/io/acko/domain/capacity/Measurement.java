package io.acko.domain.capacity;

import io.acko.domain.failure.Reading;
import io.acko.domain.observation.AerospikeNodeInfo;
import io.acko.domain.observation.ObservedCluster;
import io.acko.domain.observation.ObservedContents;
import io.acko.domain.observation.ObservedNamespace;
import io.acko.domain.observation.ObservedPod;
import io.acko.domain.observation.ObservedStorageUsage;
import io.acko.domain.spec.ClusterSpec;
import io.acko.domain.state.dynamicconfig.ReplicationFactors;
import io.acko.domain.state.topology.PodSpecHash;
import io.acko.domain.status.NamespaceStatus;
import io.acko.domain.status.NamespaceStatus.DiskPeak;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Turns the statistics of the running servers into the inputs of a capacity forecast: the amount of
 * data in each namespace ({@link Load}), and the room on each node ({@link Layout}).
 */
final class Measurement {
  /**
   * The tolerance for an outdated count of records without a TTL. That count may differ from the
   * current number of records by this fraction.
   */
  private static final double MAX_UNCOUNTED = 0.05;

  private final ObservedCluster observed;
  private final List<String> members;
  private final Instant now;
  private final List<Server> servers = new ArrayList<>();

  private record Server(
      String pod, AerospikeNodeInfo info, SortedMap<String, ObservedNamespace> namespaces) {}

  Measurement(ObservedCluster observed, List<String> members, Instant now) {
    this.observed = observed;
    this.members = members;
    this.now = now;
    // Ignore a namespace that the spec removes. It is allowed to fill up on the last nodes that
    // still have it.
    Set<String> desired = ReplicationFactors.of(observed.spec()).namespaces();
    for (String pod : members) {
      if (observed.node(pod) instanceof Reading.Known(var info)
          && info.namespaces() instanceof Reading.Known(var all)
          && hasJoined(all)) {
        SortedMap<String, ObservedNamespace> kept = new TreeMap<>(all);
        kept.keySet().retainAll(desired);
        servers.add(new Server(pod, info, kept));
      }
    }
  }

  Reading<ClusterCapacity> capacity() {
    if (servers.isEmpty()) {
      return new Reading.Unknown<>("no Aerospike node reports its usage");
    }
    Optional<String> omitted = servers.stream().flatMap(Measurement::omittedFigures).findFirst();
    if (omitted.isPresent()) {
      return new Reading.Unknown<>(omitted.get());
    }
    SortedMap<String, List<ObservedNamespace>> byName = new TreeMap<>();
    servers.forEach(
        server ->
            server
                .namespaces()
                .forEach(
                    (name, one) -> byName.computeIfAbsent(name, _ -> new ArrayList<>()).add(one)));
    SortedMap<String, Load> loads = new TreeMap<>();
    SortedMap<String, Integer> replicas = new TreeMap<>();
    byName.forEach(
        (name, nodes) -> {
          loads.put(name, load(name, nodes));
          replicas.put(name, (int) max(nodes, ObservedNamespace::configuredReplicationFactor));
        });
    Layout serving =
        new Layout(servers.stream().map(server -> node(server, loads)).toList(), replicas);
    return new Reading.Known<>(
        new ClusterCapacity(
            loads,
            serving.withMore(members.stream().filter(pod -> serving.node(pod).isEmpty()).toList()),
            HoldSupport.of(observed, members)));
  }

  private static boolean hasJoined(Map<String, ObservedNamespace> namespaces) {
    return namespaces.values().stream().noneMatch(one -> one.replicationFactor().is(0));
  }

  private static Stream<String> omittedFigures(Server server) {
    List<Reading<?>> figures =
        new ArrayList<>(
            List.of(
                server.info().host().freeMemoryPercent(), server.info().host().freeMemoryBytes()));
    for (ObservedNamespace one : server.namespaces().values()) {
      ObservedStorageUsage storage = one.storage();
      figures.addAll(
          List.of(
              one.objects(),
              one.masterObjects(),
              one.replicationFactor(),
              one.configuredReplicationFactor(),
              storage.totalBytes(),
              storage.usedBytes(),
              storage.availablePercent(),
              storage.usedPercentLimit(),
              storage.availablePercentLimit(),
              storage.systemMemoryPercentLimit(),
              storage.contents().indexBytes()));
    }
    return figures.stream()
        .flatMap(figure -> figure.unknownReason().stream())
        .map(why -> server.pod() + " did not report its usage: " + why);
  }

  private Load load(String name, List<ObservedNamespace> nodes) {
    Map<String, Load.OfSet> sets = new HashMap<>();
    nodes.forEach(
        one ->
            one.storage()
                .contents()
                .sets()
                .forEach(
                    (set, usage) ->
                        sets.merge(
                            set,
                            new Load.OfSet((double) usage.records(), (double) usage.dataBytes()),
                            Load.OfSet::plus)));
    double oneReplica = oneReplicaOf(name, nodes);
    Load allCopies =
        new Load(
            sum(nodes, ObservedNamespace::objects),
            sum(nodes, one -> one.storage().usedBytes()),
            sum(nodes, one -> one.storage().contents().indexBytes()),
            LargeRecords.in(nodes, oneReplica, isHeld()),
            sets,
            nodes.stream().anyMatch(Measurement::mayHaveTtls),
            nodes.stream()
                .map(one -> one.storage().evictionCutoff())
                .max(Instant::compareTo)
                .filter(now::isBefore));
    return allCopies.times(oneReplica);
  }

  /**
   * Returns the factor that converts the sum over all nodes into the size of one replica. It is 0.5
   * in a stable cluster with two replicas, and varies during migrations.
   */
  private double oneReplicaOf(String name, List<ObservedNamespace> nodes) {
    // Scales a sum up for the nodes that are in the cluster but have reported nothing. It is 1.5 if
    // two of three nodes have reported.
    double withSilentNodes = Math.max(1, max(nodes, ObservedNamespace::clusterSize) / nodes.size());
    double records = sum(nodes, ObservedNamespace::masterObjects) * withSilentNodes;
    if (servers.size() < members.size() && !isHeld()) {
      // An absent member may have the only copy of some records.
      records =
          Math.max(records, status(name).map(NamespaceStatus::records).orElse(0L).doubleValue());
    }
    // Each record has one master, so the factor is the number of masters divided by all copies.
    double byMasters = records / Math.max(1, sum(nodes, ObservedNamespace::objects));
    if (isHeld()) {
      // While migrations are paused, only the records that clients write get a new replica. They
      // may be the small ones, so their number says nothing about bytes. Assume that no record has
      // a new replica yet.
      int size = sizeBeforeHold();
      double replicas = Math.min(size, max(nodes, ObservedNamespace::configuredReplicationFactor));
      return Math.max(byMasters, size / (replicas * nodes.size()));
    }
    if (sum(nodes, one -> one.partitions().migrating()) > 0) {
      return byMasters;
    }
    return Math.max(byMasters, withSilentNodes / max(nodes, ObservedNamespace::replicationFactor));
  }

  private boolean isHeld() {
    return servers.stream().anyMatch(server -> server.info().holdsMigrations());
  }

  /**
   * Returns the number of nodes over which the records were spread when a hold began. The members
   * do not always include the absent pod, for example if {@code maxIgnorablePods} excludes it. The
   * amount of data must not depend on that.
   */
  private int sizeBeforeHold() {
    int lastStable =
        observed.storedState().disruption().lastStable().map(one -> one.pods().size()).orElse(0);
    return Math.max(members.size(), lastStable);
  }

  /**
   * Returns whether some records may have a TTL, and so can be evicted.
   *
   * <p>The server counts records without a TTL only in its periodic expiration scan (nsup). That
   * count rules out TTLs only while it equals the current number of records. Above an eviction
   * threshold the server stops counting (8.1.2, nsup.c). An older, approximate count is accepted
   * then, because the server would already be evicting any records with a TTL.
   */
  private static boolean mayHaveTtls(ObservedNamespace namespace) {
    ObservedContents contents = namespace.storage().contents();
    if (namespace.hasExpirations()) {
      return true;
    }
    if (contents.recordsWithoutTtl().equals(namespace.objects())) {
      return false;
    }
    if (!namespace.storage().hasReachedEvictionThreshold()
        || contents.histogramWithoutTtls() == 0
        || contents.evictions() > 0) {
      return true;
    }
    double records = value(namespace.objects());
    double uncounted =
        Math.min(
            Math.abs(records - value(contents.recordsWithoutTtl())),
            Math.abs(records - (double) contents.histogramWithoutTtls()));
    return uncounted > records * MAX_UNCOUNTED;
  }

  private NodeCapacity node(Server server, Map<String, Load> loads) {
    SortedMap<String, NodeStorage> namespaces = new TreeMap<>();
    double memoryOfRecords = 0;
    for (Map.Entry<String, ObservedNamespace> namespace : server.namespaces().entrySet()) {
      NodeStorage storage =
          storage(
              namespace.getKey(),
              namespace.getValue(),
              Objects.requireNonNull(loads.get(namespace.getKey())));
      ObservedStorageUsage usage = namespace.getValue().storage();
      namespaces.put(namespace.getKey(), storage);
      memoryOfRecords += storage.memoryBytes(value(usage.contents().indexBytes()));
    }
    return new NodeCapacity(
        server.pod(),
        server.info().nodeId(),
        namespaces,
        memory(server, memoryOfRecords),
        NodeCapacity.Start.NONE);
  }

  /**
   * Describes the storage of a namespace on one node, and estimates how many removed records a
   * restart would load from the disk again. Removed records stay on disk until their block is
   * written again. The server reuses freed blocks before untouched ones, so removed records take at
   * most the room that was ever occupied (8.1.2).
   */
  private NodeStorage storage(String name, ObservedNamespace namespace, Load load) {
    ObservedStorageUsage usage = namespace.storage();
    NamespaceLimits limits = NamespaceLimits.of(usage);
    double used = value(usage.usedBytes());
    OccupiedBlocks blocks = new OccupiedBlocks(used, Math.max(0, usage.occupiedBytes() - used));
    if (limits.medium() == NamespaceLimits.Medium.MEMORY) {
      return new NodeStorage(limits, blocks, DeadRecords.NONE, DeadRecords.NONE);
    }
    DiskPeak earlier = status(name).map(NamespaceStatus::diskPeak).orElse(DiskPeak.NONE);
    double peak =
        Math.max((double) usage.occupiedBytes(), earlier.loadableBytes(namespace.share()));
    double written = Math.min(peak, (double) limits.totalBytes()) - limits.leastOverheadBytes();
    // The space that can hold removed records. It excludes the live records, and the unused end of
    // each block, which has never held a record.
    double room = Math.max(0, written * OccupiedBlocks.fillWhenWritten(load) - used);
    ObservedContents contents = usage.contents();
    double recordBytes = value(namespace.objects()) > 0 ? used / value(namespace.objects()) : room;
    double evicted = contents.evictions() * recordBytes;
    // How far this node's live data has shrunk since its peak, apart from record evictions.
    double fall = ((double) earlier.usedBytes() - load.dataBytes()) * namespace.share() - evicted;
    // Only the master counts a delete, so multiply to include the replicas on this node.
    double deletes = contents.deletes() * value(namespace.replicationFactor());
    // Find the part of the fall that can return. No statistic counts truncated records, so after a
    // truncation the whole fall counts. Otherwise expirations may have caused the fall, and each
    // delete explains at most one large record.
    double explainedFall =
        contents.truncated()
            ? fall
            : Math.min(fall, deletes * ObservedContents.DEFAULT_MAX_RECORD_BYTES);
    double deleted = Math.max(deletes * recordBytes, explainedFall);
    boolean mayFillRoom =
        status(name).isEmpty()
            ? contents.truncated()
            : DeadRecords.isTruncationLarge(namespace, earlier, load.dataBytes());
    DeadRecords withEvicted = within(room, deleted + evicted, mayFillRoom);
    return new NodeStorage(
        limits,
        blocks,
        usage.hasEvictionCutoff() ? within(room, deleted, mayFillRoom) : withEvicted,
        withEvicted);
  }

  /**
   * Limits the estimates to the disk space that can hold dead records. After a large truncation,
   * the cautious estimate is all of that space, because new records can hide how much was removed.
   */
  private static DeadRecords within(double room, double removedBytes, boolean mayFillRoom) {
    double likely = Math.min(room, removedBytes);
    return new DeadRecords(likely, mayFillRoom ? room : likely);
  }

  private NodeMemory memory(Server server, double ofRecords) {
    double freePercent = value(server.info().host().freeMemoryPercent());
    // The server rounds the free percentage down. Adding 1 underestimates the total memory, which
    // is the safe side.
    double whole = 100 * value(server.info().host().freeMemoryBytes()) / (freePercent + 1);
    return new NodeMemory(
        whole, whole * (100 - freePercent) / 100 - ofRecords, podLimit(server.pod()));
  }

  /** Returns the memory limit that a pod runs with, which may be the old one during a rollout. */
  private double podLimit(String pod) {
    ClusterSpec spec = observed.spec();
    double desired = NodeMemory.limitIn(spec);
    double applied = observed.resource().appliedSpec().map(NodeMemory::limitIn).orElse(desired);
    if (desired == applied) {
      return desired;
    }
    ObservedPod running = observed.pod(pod).orElseThrow();
    boolean isUpdated =
        spec.rack(running.rack())
            .filter(rack -> PodSpecHash.digest(spec, rack).equals(running.revision().podSpecHash()))
            .isPresent();
    return isUpdated ? desired : applied;
  }

  private Optional<NamespaceStatus> status(String name) {
    return Optional.ofNullable(observed.status().namespaces().get(name));
  }

  private static double sum(
      List<ObservedNamespace> nodes, Function<ObservedNamespace, Reading<Long>> figure) {
    return nodes.stream().map(figure).mapToDouble(Measurement::value).sum();
  }

  private static double max(
      List<ObservedNamespace> nodes, Function<ObservedNamespace, Reading<Integer>> figure) {
    return nodes.stream().map(figure).mapToDouble(Measurement::value).max().orElse(0);
  }

  private static double value(Reading<? extends Number> figure) {
    return figure.known().map(Number::doubleValue).orElse(0.0);
  }
}
