package io.acko.domain.capacity;

/**
 * The storage of one Aerospike namespace on one node, as an input of a capacity forecast: its
 * limits, what it contains, and the removed records that a restart would bring back.
 *
 * <p>A server that evicts records removes those that expire before a certain time, the
 * <em>cutoff</em>. The evicted records can remain on disk, but a server that starts from its disk
 * (a cold start) remembers the cutoff and skips them. The server command {@code eviction-reset}
 * removes the cutoff. Without the cutoff, a cold start loads the evicted records too.
 *
 * @param blocks what its occupied blocks contain
 * @param dead an estimate of the deleted and truncated records that a cold start loads
 * @param deadWithoutCutoff the estimate for a cold start after the cutoff is removed: {@code dead}
 *     plus the evicted records
 */
public record NodeStorage(
    NamespaceLimits limits,
    OccupiedBlocks blocks,
    DeadRecords dead,
    DeadRecords deadWithoutCutoff) {

  /** Returns storage that has not been written to. */
  public static NodeStorage empty(NamespaceLimits limits) {
    return new NodeStorage(limits, OccupiedBlocks.NONE, DeadRecords.NONE, DeadRecords.NONE);
  }

  /**
   * Returns this storage with other limits. It starts empty if it becomes smaller or moves to
   * another medium.
   */
  NodeStorage withLimits(NamespaceLimits other) {
    if (other.medium() != limits.medium() || other.totalBytes() < limits.totalBytes()) {
      return empty(other);
    }
    return new NodeStorage(other, blocks, dead, deadWithoutCutoff);
  }

  /**
   * Returns this storage after {@code eviction-reset} has removed the cutoff. A cold start then
   * loads the evicted records too, so both estimates become {@code deadWithoutCutoff}.
   */
  NodeStorage withoutCutoff() {
    return new NodeStorage(limits, blocks, deadWithoutCutoff, deadWithoutCutoff);
  }

  NodeStorage withBlocks(OccupiedBlocks other) {
    return new NodeStorage(limits, other, dead, deadWithoutCutoff);
  }

  /**
   * Returns the memory that the namespace uses if its indexes have this size. The records count
   * only if they are stored in memory. The unused part of a block that is still being written takes
   * no memory.
   */
  double memoryBytes(double indexBytes) {
    return indexBytes
        + (limits.inMemory() ? blocks.liveBytes() + blocks.closedOverheadBytes(limits) : 0);
  }

  /**
   * Returns whether this is disk storage that has been written to. Such storage always has some
   * overhead, because blocks are open for writing.
   */
  boolean hasRecordsOnDisk() {
    return limits.medium() != NamespaceLimits.Medium.MEMORY && blocks.overheadBytes() > 0;
  }
}
