package io.acko.domain.observation;

import io.acko.domain.failure.Reading;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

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
 * @param evictionCutoff the expiration time up to which records were last evicted; long past if
 *     none were
 * @param fullSets the quota that each full set has reached, such as {@code stop-writes-count 9}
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
    SortedMap<String, String> fullSets) {
  static final long BLOCK_BYTES = 8L << 20;

  /**
   * Returns whether a file, device or stripe has at most this many blocks left for writes. With
   * none, client writes and migrations fail as soon as their open block is full, whatever {@code
   * stop_writes} says.
   */
  public boolean hasAtMostWritableBlocks(int count) {
    return freeBlocks.stream().anyMatch(free -> free - reservedBlocks() <= count);
  }

  /** Returns the percentage at which the node starts to evict records; empty if it never does. */
  public Optional<Long> evictionThreshold(CapacitySetting threshold) {
    return Optional.ofNullable(settings.get(threshold))
        .filter(
            percent -> percent > 0 && settings.getOrDefault(CapacitySetting.NSUP_PERIOD, 0L) > 0);
  }

  /** Returns the size that its files or its memory are configured to have; 0 for raw devices. */
  public long configuredBytes() {
    return files > 0
        ? files * settings.getOrDefault(CapacitySetting.FILE_SIZE, 0L)
        : settings.getOrDefault(CapacitySetting.DATA_SIZE, 0L);
  }

  /** Returns how to enlarge this kind of storage, as an instruction. */
  public String howToEnlarge() {
    if (devices > 0) {
      return "expand the devices and run acko restart";
    }
    return files > 0 ? "raise filesize" : "raise data-size";
  }

  /** Describes the usage of the indexes, as a clause. */
  public String describeIndexes() {
    return "its indexes use " + indexesPercent + "% of indexes-memory-budget";
  }

  /** The server keeps these blocks of each file, device or stripe for defragmentation. */
  private int reservedBlocks() {
    return files + devices > 0 ? 8 : 1;
  }

  /**
   * Returns the usage at which writes stop: at a configured limit or, in a small namespace, when
   * only the reserved blocks, the header and the open block are left.
   */
  public int limitPercent() {
    long unusable =
        BLOCK_BYTES * freeBlocks.size() * (reservedBlocks() + (files + devices > 0 ? 2 : 1));
    long byBlocks =
        totalBytes
            .known()
            .filter(total -> total > 0)
            .map(total -> 100 * (total - unusable) / total)
            .orElse(100L);
    int byUsed = usedPercentLimit.known().filter(limit -> limit > 0).orElse(100);
    int byAvailable = 100 - availablePercentLimit.known().orElse(0);
    return Math.clamp(byBlocks, 0, Math.min(byUsed, byAvailable));
  }

  /** Returns the percentage points left until stop-writes-sys-memory-pct; 100 if off or unknown. */
  public int memoryHeadroom(Reading<Integer> freePercent) {
    int limit = systemMemoryPercentLimit().known().orElse(0);
    return limit > 0 ? freePercent.known().map(free -> limit - (100 - free)).orElse(100) : 100;
  }
}
