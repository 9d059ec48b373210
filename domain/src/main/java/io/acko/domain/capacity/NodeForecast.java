package io.acko.domain.capacity;

import io.acko.domain.observation.CapacitySetting;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Predicts how close one Aerospike node comes to each of its limits, given its share of the
 * records. The comparisons are those that the server makes (8.1.2, nsup.c).
 */
final class NodeForecast {
  private static final int FULL = 100;

  private final NodeCapacity node;
  private final List<Held> namespaces = new ArrayList<>();

  private final List<Usage> usages = new ArrayList<>();

  /**
   * What the node would store for one namespace.
   *
   * @param load the likely amount of data, which is compared with the limits that stop writes
   * @param cautiousLoad a pessimistic amount, which is compared with the thresholds for record
   *     eviction. Those apply to the whole namespace, so it lists no sets
   */
  private record Held(String name, NodeStorage storage, Load load, Load cautiousLoad) {
    double occupiedBytes() {
      return storage.blocks().bytes();
    }

    long setting(CapacitySetting setting) {
      return storage.limits().get(setting);
    }

    double totalBytes() {
      return (double) storage.limits().totalBytes();
    }

    double indexBudget() {
      return (double) setting(CapacitySetting.INDEXES_MEMORY_BUDGET);
    }
  }

  /** Creates a forecast for one node, without considering the other nodes. */
  NodeForecast(NodeCapacity node, Map<String, Load> shares) {
    this(node, shares, new Layout(List.of(node), Map.of()));
  }

  NodeForecast(NodeCapacity node, Map<String, Load> shares, Layout layout) {
    this.node = node;
    shares.forEach(
        (name, share) -> {
          NodeStorage storage = node.namespaces().get(name);
          if (storage != null) {
            DeadRecords dead = node.starts() ? storage.dead() : layout.returning(node, name);
            namespaces.add(
                held(
                    name,
                    storage,
                    share,
                    dead.likelyBytes(),
                    share
                        .withoutSets()
                        .times(layout.peakFactor(node, name))
                        .plusBytes(dead.cautiousBytes())));
          }
        });
  }

  List<Usage> usages() {
    for (Held namespace : namespaces) {
      addEviction(namespace);
      addStorage(namespace);
      addQuotas(namespace);
      addMemory(namespace);
    }
    return usages;
  }

  /**
   * Returns what the node would store for a namespace, including deleted records that come back. A
   * starting node finds those records in blocks that it already occupies. A running node receives
   * them by migration and needs new blocks.
   */
  private Held held(String name, NodeStorage storage, Load share, double dead, Load cautiousLoad) {
    Load load = share.plusBytes(dead);
    NamespaceLimits limits = storage.limits();
    OccupiedBlocks blocks =
        node.starts()
            ? storage.blocks().migratedTo(share, limits).reviving(dead, limits)
            : storage.blocks().migratedTo(load, limits);
    return new Held(name, storage.withBlocks(blocks), load, cautiousLoad);
  }

  private void addEviction(Held held) {
    Load load = held.cautiousLoad();
    // A starting server repeats the last record eviction, however much room it has. The expected
    // and the allowed value are therefore the same, so this limit is always reached.
    if (node.starts() && load.evictionCutoff().isPresent()) {
      double cutoff = (double) load.evictionCutoff().get().getEpochSecond();
      add(held, Limit.EVICTION_CUTOFF, cutoff, cutoff, FULL);
    }
    // Without nsup-period, only a cold start evicts.
    if (load.evictable() && (node.starts() || held.setting(CapacitySetting.NSUP_PERIOD) > 0)) {
      add(
          held,
          Limit.EVICT_USED,
          load.dataBytes(),
          held.totalBytes(),
          held.setting(CapacitySetting.EVICT_USED));
      add(
          held,
          Limit.EVICT_INDEXES,
          load.indexBytes(),
          held.indexBudget(),
          held.setting(CapacitySetting.EVICT_INDEXES_MEMORY));
    }
  }

  private void addStorage(Held held) {
    double total = held.totalBytes();
    add(held, Limit.USED, held.load().dataBytes(), total, held.setting(CapacitySetting.USED_LIMIT));
    long leastFree = held.setting(CapacitySetting.AVAILABLE_LIMIT);
    if (leastFree > 0) {
      usages.add(
          usage(
              held,
              Limit.AVAILABLE,
              held.occupiedBytes(),
              total * (FULL - leastFree) / FULL,
              total));
    }
    usages.add(
        usage(
            held,
            Limit.FREE_BLOCKS,
            held.occupiedBytes(),
            (double) held.storage().limits().writableBytes(),
            total));
    add(held, Limit.INDEXES, held.load().indexBytes(), held.indexBudget(), FULL);
  }

  private void addQuotas(Held held) {
    held.storage()
        .limits()
        .quotas()
        .forEach(
            (set, quota) -> {
              Load.OfSet load = held.load().sets().getOrDefault(set, new Load.OfSet(0, 0));
              addQuota(held, set, Limit.SET_RECORDS, load.records(), (double) quota.records());
              addQuota(held, set, Limit.SET_BYTES, load.dataBytes(), (double) quota.bytes());
            });
  }

  private void addQuota(Held held, String set, Limit limit, double expected, double quota) {
    if (quota > 0) {
      usages.add(new Usage(node.pod(), held.name(), set, limit, expected, quota, quota));
    }
  }

  private void addMemory(Held held) {
    NodeMemory memory = node.memory();
    double ofAll =
        namespaces.stream()
            .mapToDouble(one -> one.storage().memoryBytes(one.load().indexBytes()))
            .sum();
    add(
        held,
        Limit.SYSTEM_MEMORY,
        memory.otherBytes() + ofAll,
        memory.systemBytes(),
        held.setting(CapacitySetting.SYSTEM_MEMORY_LIMIT));
    add(held, Limit.POD_MEMORY, memory.idleBytes() + ofAll, memory.podLimitBytes(), FULL);
  }

  /** Adds the usage of one limit, unless a size or percentage of 0 disables that limit. */
  private void add(Held held, Limit limit, double expected, double whole, long percent) {
    if (whole > 0 && percent > 0) {
      usages.add(usage(held, limit, expected, whole * percent / FULL, whole));
    }
  }

  private Usage usage(Held held, Limit limit, double expected, double allowed, double whole) {
    return new Usage(node.pod(), held.name(), /* set= */ "", limit, expected, allowed, whole);
  }
}
