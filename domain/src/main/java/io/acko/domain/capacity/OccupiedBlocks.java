package io.acko.domain.capacity;

import io.acko.domain.observation.CapacitySetting;

/**
 * Estimates how much storage the records of one namespace occupy on one node, which is more than
 * their size.
 *
 * <p>The server appends records to blocks of 8 MiB, and a record never spans two blocks. An update
 * or a delete leaves a gap. The block is freed only when its current (live) records fill less than
 * {@code defrag-lwm-pct} of it (8.1.2, drv_ssd.c and drv_mem.c).
 *
 * @param liveBytes {@code data_used_bytes}, which includes the rounding of each record to 16 bytes
 * @param overheadBytes the gaps, the unused ends of blocks, the open blocks and the headers
 */
public record OccupiedBlocks(double liveBytes, double overheadBytes) {
  static final OccupiedBlocks NONE = new OccupiedBlocks(0, 0);

  double bytes() {
    return liveBytes + overheadBytes;
  }

  /** Estimates the blocks after migrations have left the node with this load. */
  OccupiedBlocks migratedTo(Load load, NamespaceLimits limits) {
    double data = load.dataBytes();
    double fill = Math.min(fillWhenWritten(load), load.large().leastFill());
    double leastOverhead = (double) limits.leastOverheadBytes();
    // Records that arrive fill new blocks, and the gaps in the old blocks remain.
    double withPresentGaps =
        Math.max(bytes(), liveBytes + leastOverhead) + (data - liveBytes) / fill;
    // Later, updates leave gaps in the new blocks too. There are two estimates for that long-term
    // size, and the smaller one is used.
    double whenOverwritten = data / fillWhenOverwritten(fill, limits) + leastOverhead;
    double lasting = Math.min(whenOverwritten, likePresentBlocks(data, limits));
    return new OccupiedBlocks(
        data, Math.max(leastOverhead, Math.max(withPresentGaps, lasting) - data));
  }

  /**
   * Returns the blocks from which a forecast starts after a scale-up has left the node with this
   * much data. The partitions that leave take the same part out of every block. If even the
   * emptiest block stays above {@code defrag-lwm-pct}, no block is freed, and those partitions
   * become gaps. Otherwise the blocks are returned unchanged, and {@link #migratedTo} estimates
   * what is freed.
   */
  OccupiedBlocks thinnedTo(double data, NamespaceLimits limits) {
    if (data >= liveBytes) {
      return this;
    }
    double meanFill = liveBytes / (liveBytes + closedOverheadBytes(limits));
    // The fills are assumed to be spread evenly around their mean, up to 1.
    double leastFill = (2 * meanFill - 1) * data / liveBytes;
    return leastFill < defragThreshold(limits) ? this : new OccupiedBlocks(data, bytes() - data);
  }

  /** Returns the blocks after a cold start has loaded removed records, which were in the gaps. */
  OccupiedBlocks reviving(double deadBytes, NamespaceLimits limits) {
    return new OccupiedBlocks(
        liveBytes + deadBytes,
        Math.max((double) limits.leastOverheadBytes(), overheadBytes - deadBytes));
  }

  /**
   * Returns the occupied bytes if defragmentation frees nothing. Records that leave become gaps.
   * Records that arrive get as many gaps as the present records, because the same clients update
   * them.
   */
  private double likePresentBlocks(double data, NamespaceLimits limits) {
    if (data <= liveBytes || liveBytes == 0) {
      return bytes();
    }
    double gapsPerLiveByte = closedOverheadBytes(limits) / liveBytes;
    return bytes() + (data - liveBytes) * (1 + gapsPerLiveByte);
  }

  /** Returns the overhead without the open blocks, whose number does not grow with the data. */
  double closedOverheadBytes(NamespaceLimits limits) {
    return Math.max(0, overheadBytes - (double) limits.openBlockBytes());
  }

  /**
   * Returns the fraction of a newly written block that records fill. For example, two records of 3
   * MiB fill 0.75 of it. This estimate uses only the mean size of the records; see {@link
   * LargeRecords}.
   */
  static double fillWhenWritten(Load load) {
    if (load.records() <= 0 || load.dataBytes() <= 0) {
      return 1;
    }
    double recordsPerBlock = NamespaceLimits.BLOCK_BYTES * load.records() / load.dataBytes();
    // A size that divides the block exactly must not lose a record to a rounding error.
    double wholeRecords = Math.floor(recordsPerBlock + 1e-6);
    return wholeRecords == 0 ? 1 : wholeRecords / recordsPerBlock;
  }

  /**
   * Returns the mean fraction of a block that live records fill under random updates. Each update
   * moves a record to another block. The live part of a block therefore shrinks exponentially, from
   * {@code whenWritten} down to the threshold at which the block is defragmented. For small records
   * and the default threshold, the mean is 0.72.
   */
  private static double fillWhenOverwritten(double whenWritten, NamespaceLimits limits) {
    double threshold = defragThreshold(limits);
    if (threshold <= 0 || threshold >= whenWritten) {
      return whenWritten;
    }
    return (whenWritten - threshold) / StrictMath.log(whenWritten / threshold);
  }

  static double defragThreshold(NamespaceLimits limits) {
    CapacitySetting setting = CapacitySetting.DEFRAG_THRESHOLD;
    return limits.settings().getOrDefault(setting, setting.defaultValue()) / 100.0;
  }
}
