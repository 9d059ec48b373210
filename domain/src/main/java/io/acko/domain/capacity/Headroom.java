package io.acko.domain.capacity;

import io.acko.domain.observation.CapacitySetting;
import io.acko.domain.observation.SchedulingRoom;
import io.acko.domain.spec.ClusterSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Calculates how much room some Aerospike namespaces need to be free of capacity problems.
 *
 * <p>An edit that only ends stop-writes would be followed by a warning, which asks for another
 * edit. The room is therefore enough only if no limit is reached, no node is nearly full, and
 * writes would continue after the loss of a node.
 */
public record Headroom(ClusterCapacity cluster, Set<String> namespaces) {
  /** A namespace is nearly full at this fraction of a limit. */
  public static final double NEARLY_FULL = 0.8;

  /**
   * A warning ends when the usage falls to this fraction of the warning's threshold. For example, a
   * warning that starts at 50% ends at 46%.
   */
  public static final double WARNING_END = 0.92;

  /**
   * The advice allows for 8% more data, because clients keep writing, and the status is not updated
   * for small changes of the usage.
   */
  private static final double RESERVE = 1.08;

  /** Returns whether the cluster needs no more room. */
  public boolean isEnough() {
    return breaches(cluster.layout()).isEmpty();
  }

  /**
   * Returns whether raising these limits helps. More memory does not help full storage, for
   * example. If no room is lacking any more, each limit of the namespaces may be the one that has
   * helped.
   */
  public boolean gainsFrom(List<Usage> raised) {
    List<Usage> lacking = breaches(cluster.layout());
    return raised.stream()
        .filter(limit -> namespaces.contains(limit.namespace()))
        .anyMatch(
            limit ->
                lacking.isEmpty()
                    || lacking.stream().anyMatch(one -> Remedies.hasSameCure(one, limit)));
  }

  /** Returns the smallest larger cluster size that has enough room; empty if there is none. */
  public Optional<Integer> size() {
    Headroom needed = withReserve();
    Layout layout = cluster.layout();
    if (needed.isEnough()) {
      return Optional.empty();
    }
    return IntStream.rangeClosed(layout.nodes().size() + 1, ClusterSpec.MAX_SIZE)
        .filter(size -> needed.breaches(layout.withSize(size)).isEmpty())
        .boxed()
        .findFirst();
  }

  /**
   * Returns whether the namespaces accept writes with this many pods, even if a warning remains.
   *
   * @param needsBlocks whether writes fail for lack of free blocks. Otherwise a server writes into
   *     its open blocks as soon as it has left stop-writes
   */
  public boolean acceptsWritesWith(int size, boolean needsBlocks) {
    Layout larger = cluster.layout().withSize(size);
    return cluster.rebalancedTo(larger).forecast().reached().stream()
        .filter(usage -> namespaces.contains(usage.namespace()) && !usage.evicts())
        .allMatch(
            usage ->
                switch (usage.limit()) {
                  case FREE_BLOCKS -> !needsBlocks || freesReplicaBlocks(usage, larger);
                  case AVAILABLE -> freesReplicaBlocks(usage, larger);
                  default -> false;
                });
  }

  /**
   * Returns whether the scale-up empties some blocks so far that they are defragmented, which the
   * forecast does not rely on. A node gives away only replicas, and it has written those into other
   * blocks than its masters. With two replicas, a fourth pod takes half of each such block (server
   * 8.1.2).
   */
  private boolean freesReplicaBlocks(Usage usage, Layout larger) {
    String name = usage.namespace();
    double factor = larger.replicas().getOrDefault(name, 1);
    double leaving = 1 - larger.share(name) / cluster.layout().share(name);
    NodeStorage storage = larger.node(usage.pod()).orElseThrow().namespaces().get(name);
    return storage != null
        && factor > 1
        && 1 - leaving * factor / (factor - 1) <= OccupiedBlocks.defragThreshold(storage.limits());
  }

  /** Returns one edit of sizes and limits that gives the present pods enough room, if any does. */
  public Optional<LargerSizes> settings() {
    return new Remedies(cluster.withLimits(List.of(), node -> node), SchedulingRoom.UNKNOWN)
        .settingsFor(withReserve()::breaches);
  }

  /**
   * Returns whether a size is too small that only a restart can change, and not just a budget or a
   * quota.
   */
  public boolean needsRestart() {
    Set<Limit> dynamic =
        Set.of(Limit.INDEXES, Limit.EVICT_INDEXES, Limit.SET_RECORDS, Limit.SET_BYTES);
    return withReserve().breaches(cluster.layout()).stream()
        .anyMatch(usage -> !dynamic.contains(usage.limit()));
  }

  private Headroom withReserve() {
    return new Headroom(cluster.grownBy(RESERVE), namespaces);
  }

  /** Returns the limits that would cause a problem or a warning once the cluster has the layout. */
  private List<Usage> breaches(Layout layout) {
    ClusterCapacity grown = cluster.rebalancedTo(layout).grownBy(1 / WARNING_END);
    List<Usage> usages = new ArrayList<>(grown.forecast().usages());
    for (NodeCapacity node : layout.nodes()) {
      usages.addAll(nearlyFull(node, grown.loads(), layout));
    }
    // The loss of any node gives the others the same share, so two cases cover all nodes.
    Stream.of(layout.nodes().getFirst(), layout.nodes().getLast())
        .flatMap(lost -> grown.whileAway(List.of(lost.pod())).forecast().usages().stream())
        .filter(usage -> !usage.evicts())
        .forEach(usages::add);
    usages.removeIf(usage -> !namespaces.contains(usage.namespace()));
    return new Forecast(usages).reached();
  }

  /** Returns usages that are scaled to reach their limit when the node is nearly full. */
  private static List<Usage> nearlyFull(NodeCapacity node, Map<String, Load> loads, Layout layout) {
    List<Usage> usages = new ArrayList<>();
    loads.forEach(
        (name, load) -> {
          NodeStorage storage = node.namespaces().get(name);
          if (storage == null) {
            return;
          }
          Load share = load.times(layout.share(name) / NEARLY_FULL);
          double total = (double) storage.limits().totalBytes();
          double allowed = total * storage.limits().limitPercent() / 100;
          usages.add(
              new Usage(node.pod(), name, "", Limit.USED, share.dataBytes(), allowed, total));
          double budget = (double) storage.limits().get(CapacitySetting.INDEXES_MEMORY_BUDGET);
          if (budget > 0) {
            usages.add(
                new Usage(node.pod(), name, "", Limit.INDEXES, share.indexBytes(), budget, budget));
          }
        });
    return usages;
  }
}
