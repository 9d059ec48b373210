package io.acko.domain.capacity;

import io.acko.domain.failure.Reading;
import io.acko.domain.observation.CapacitySetting;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Calculates how much storage and memory one Aerospike node needs. It uses the same {@link
 * NodeForecast} as the capacity checks of a running cluster.
 */
public final class Sizing {
  /** The record size that is assumed if the spec sets no {@code indexes-memory-budget}. */
  public static final int ASSUMED_RECORD_BYTES = 1024;

  private static final long MOST_BLOCKS_PER_PART = 1L << 24;

  /**
   * A memory limit that is never reached. Without a limit, the forecast would not report the pod's
   * memory usage.
   */
  private static final NodeMemory UNLIMITED = new NodeMemory(0, 0, Double.MAX_VALUE);

  private Sizing() {}

  /**
   * Returns the smallest storage that accepts writes with this much data. The result is never below
   * the storage size in {@code limits}.
   *
   * @param fillPercent the percentage of an occupied storage block that current records fill.
   *     Updates leave gaps in a block, so the percentage can fall as low as {@code defrag-lwm-pct}
   */
  public static long storageBytes(NamespaceLimits limits, long dataBytes, long fillPercent) {
    long step = NamespaceLimits.BLOCK_BYTES * limits.parts();
    long tooFew = -1;
    long enough = MOST_BLOCKS_PER_PART;
    while (enough - tooFew > 1) {
      long blocks = (tooFew + enough) / 2;
      if (acceptsWrites(limits.withAtLeast(blocks * step), dataBytes, fillPercent)) {
        enough = blocks;
      } else {
        tooFew = blocks;
      }
    }
    return Math.max(limits.totalBytes(), enough * step);
  }

  /**
   * Returns the memory that a server needs when all its namespaces are full.
   *
   * @param namespaces the limits of each namespace, by name
   */
  public static long memoryBytes(Map<String, NamespaceLimits> namespaces) {
    SortedMap<String, NodeStorage> storage = new TreeMap<>();
    SortedMap<String, Load> loads = new TreeMap<>();
    long caches = 0;
    for (var namespace : namespaces.entrySet()) {
      NamespaceLimits limits = namespace.getValue();
      storage.put(namespace.getKey(), NodeStorage.empty(limits));
      loads.put(namespace.getKey(), Load.of(mostRecords(limits), limits.totalBytes()));
      if (!limits.inMemory()) {
        caches += limits.parts() * limits.get(CapacitySetting.POST_WRITE_CACHE);
      }
    }
    double forecast =
        usages(storage, loads).stream()
            .filter(usage -> usage.limit() == Limit.POD_MEMORY)
            .mapToDouble(Usage::expected)
            .max()
            .orElse(UNLIMITED.idleBytes());
    return (long) forecast + caches;
  }

  /**
   * Returns the number of records to reserve index memory for. It is 0 for a namespace on disk
   * without {@code indexes-memory-budget}, because the size of a disk says too little about the
   * number of records.
   */
  private static long mostRecords(NamespaceLimits limits) {
    long budget = limits.get(CapacitySetting.INDEXES_MEMORY_BUDGET);
    if (budget > 0) {
      return budget / Load.INDEX_ENTRY_BYTES;
    }
    return limits.inMemory()
        ? limits.totalBytes() / ASSUMED_RECORD_BYTES * limits.limitPercent() / 100
        : 0;
  }

  private static boolean acceptsWrites(NamespaceLimits limits, long dataBytes, long fillPercent) {
    double fragments = (double) dataBytes * (100 - fillPercent) / fillPercent;
    NodeStorage storage =
        NodeStorage.empty(limits)
            .withBlocks(
                new OccupiedBlocks(
                    (double) dataBytes, fragments + (double) limits.openBlockBytes()));
    return usages(Map.of("", storage), Map.of("", Load.of(0, dataBytes))).stream()
        .noneMatch(usage -> usage.isReached() && !usage.evicts());
  }

  private static List<Usage> usages(Map<String, NodeStorage> storage, Map<String, Load> loads) {
    NodeCapacity node =
        new NodeCapacity(
            "", new Reading.Unknown<>("not started"), storage, UNLIMITED, NodeCapacity.Start.NONE);
    return new NodeForecast(node, loads).usages();
  }
}
