package io.acko.domain.observation;

import io.acko.domain.failure.Reading;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The storage usage of a namespace on one node, for any storage engine. A limit of 0 is disabled.
 *
 * @param totalBytes {@code data_total_bytes}
 * @param usedPercentLimit {@code stop-writes-used-pct}: writes stop above it
 * @param availablePercent the space left in free blocks
 * @param availablePercentLimit {@code stop-writes-avail-pct}: writes stop below it
 * @param systemMemoryPercentLimit {@code stop-writes-sys-memory-pct}: writes stop when the host
 *     uses more memory
 * @param indexesPercent the used part of {@code indexes-memory-budget}; 0 without a budget
 * @param freeBlocks the free write blocks of each file, device or memory stripe
 * @param files the number of files
 * @param devices the number of raw devices
 * @param settings the parameters that the node reported
 * @param evictionCutoff the expiration time up to which records were last evicted; a time in the
 *     distant past if no records were evicted
 */
public record ObservedStorageUsage(
    Reading<Long> totalBytes,
    Reading<Long> usedBytes,
    Reading<Integer> usedPercent,
    Reading<Integer> usedPercentLimit,
    Reading<Integer> availablePercent,
    Reading<Integer> availablePercentLimit,
    Reading<Integer> systemMemoryPercentLimit,
    int indexesPercent,
    List<Long> freeBlocks,
    int files,
    int devices,
    SortedMap<CapacitySetting, Long> settings,
    Instant evictionCutoff,
    ObservedContents contents) {
  /** How many blocks of a file or device only the defragmentation may use (drv_common.h). */
  public static final int RESERVED_BLOCKS_ON_DISK = 8;

  static final long BLOCK_BYTES = 8L << 20;

  /**
   * Returns whether any file, device or memory stripe has at most this many free blocks for writes.
   * When no free block is left, client writes and migrations fail as soon as the current block is
   * full, even if {@code stop_writes} is false.
   */
  public boolean hasAtMostWritableBlocks(int count) {
    return freeBlocks.stream().anyMatch(free -> free - reservedBlocks() <= count);
  }

  /**
   * Returns the percentage at which the node starts to evict records; empty if this kind of record
   * eviction is disabled.
   */
  public Optional<Long> evictionThreshold(CapacitySetting threshold) {
    return Optional.ofNullable(settings.get(threshold))
        .filter(
            percent -> percent > 0 && settings.getOrDefault(CapacitySetting.NSUP_PERIOD, 0L) > 0);
  }

  /**
   * Returns whether the data or the indexes have reached a threshold for record eviction. Each run
   * of nsup, the server task that expires and evicts records, then looks for records to evict.
   */
  public boolean hasReachedEvictionThreshold() {
    return usedPercent.known().orElse(0)
            >= evictionThreshold(CapacitySetting.EVICT_USED).orElse(Long.MAX_VALUE)
        || indexesPercent
            >= evictionThreshold(CapacitySetting.EVICT_INDEXES_MEMORY).orElse(Long.MAX_VALUE);
  }

  /** Describes the usage of the indexes, for use inside a message. */
  public String describeIndexes() {
    return "its indexes use " + indexesPercent + "% of indexes-memory-budget";
  }

  /**
   * Returns how many blocks of each file, device or stripe the server reserves for defragmentation.
   */
  private int reservedBlocks() {
    return files + devices > 0 ? RESERVED_BLOCKS_ON_DISK : 1;
  }

  /** Returns the size of the blocks that are not free, in bytes; 0 if it is unknown. */
  public long occupiedBytes() {
    long total = totalBytes.known().orElse(0L);
    if (freeBlocks.isEmpty()) {
      return total / 100 * (100 - availablePercent.known().orElse(100));
    }
    return Math.max(0, total - BLOCK_BYTES * freeBlocks.stream().mapToLong(Long::longValue).sum());
  }

  /**
   * Returns whether the server has stored the expiration time up to which it has evicted records.
   * At its next start, it then does not load those records from disk again.
   */
  public boolean hasEvictionCutoff() {
    return evictionCutoff.isAfter(NodeInfoParser.SERVER_EPOCH);
  }

  /**
   * Returns the percentage points left until stop-writes-sys-memory-pct; 100 if the limit is
   * disabled, or if the limit or the usage is unknown.
   */
  public int memoryHeadroom(Reading<Integer> freePercent) {
    int limit = systemMemoryPercentLimit().known().orElse(0);
    return limit > 0 ? freePercent.known().map(free -> limit - (100 - free)).orElse(100) : 100;
  }

  /** Returns the quota that each full set has reached, such as {@code stop-writes-count 9}. */
  public SortedMap<String, String> fullSets() {
    SortedMap<String, String> full = new TreeMap<>();
    contents
        .sets()
        .forEach(
            (name, set) -> {
              if (set.recordQuota() > 0 && set.records() >= set.recordQuota()) {
                full.put(name, "stop-writes-count " + set.recordQuota());
              } else if (set.byteQuota() > 0 && set.dataBytes() > set.byteQuota()) {
                full.put(name, "stop-writes-size " + set.byteQuota());
              }
            });
    return full;
  }
}
