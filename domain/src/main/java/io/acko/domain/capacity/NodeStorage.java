package io.acko.domain.capacity;

/**
 * The storage of one namespace on one node.
 *
 * @param blocks what its occupied blocks contain
 * @param deadBytes the most that a cold start loads of deleted and truncated records
 * @param deadBytesWithoutCutoff the same with the evicted records, which the cutoff keeps out
 */
public record NodeStorage(
    NamespaceLimits limits,
    OccupiedBlocks blocks,
    double deadBytes,
    double deadBytesWithoutCutoff) {

  /** Returns storage that has not been written to. */
  public static NodeStorage empty(NamespaceLimits limits) {
    return new NodeStorage(limits, OccupiedBlocks.NONE, 0, 0);
  }

  /** Smaller or other storage starts empty. */
  NodeStorage withLimits(NamespaceLimits other) {
    if (other.medium() != limits.medium() || other.totalBytes() < limits.totalBytes()) {
      return empty(other);
    }
    return new NodeStorage(other, blocks, deadBytes, deadBytesWithoutCutoff);
  }

  NodeStorage withoutCutoff() {
    return new NodeStorage(limits, blocks, deadBytesWithoutCutoff, deadBytesWithoutCutoff);
  }

  NodeStorage withBlocks(OccupiedBlocks other) {
    return new NodeStorage(limits, other, deadBytes, deadBytesWithoutCutoff);
  }

  /** Returns the memory with these indexes. An open block takes memory only as it is written. */
  double memoryBytes(double indexBytes) {
    return indexBytes
        + (limits.inMemory() ? blocks.liveBytes() + blocks.closedOverheadBytes(limits) : 0);
  }

  /** Storage that has been written to always has open blocks. */
  boolean hasRecordsOnDisk() {
    return limits.medium() != NamespaceLimits.Medium.MEMORY && blocks.overheadBytes() > 0;
  }
}
