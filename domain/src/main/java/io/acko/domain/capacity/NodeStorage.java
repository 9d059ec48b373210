package io.acko.domain.capacity;

/**
 * The storage of one namespace on one node.
 *
 * @param blocks what its occupied blocks contain
 * @param dead an estimate of the deleted and truncated records that a cold start loads
 * @param deadWithoutCutoff the same with the evicted records, which the cutoff keeps out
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

  /** Smaller or other storage starts empty. */
  NodeStorage withLimits(NamespaceLimits other) {
    if (other.medium() != limits.medium() || other.totalBytes() < limits.totalBytes()) {
      return empty(other);
    }
    return new NodeStorage(other, blocks, dead, deadWithoutCutoff);
  }

  NodeStorage withoutCutoff() {
    return new NodeStorage(limits, blocks, deadWithoutCutoff, deadWithoutCutoff);
  }

  NodeStorage withBlocks(OccupiedBlocks other) {
    return new NodeStorage(limits, other, dead, deadWithoutCutoff);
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
