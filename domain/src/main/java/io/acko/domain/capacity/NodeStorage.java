package io.acko.domain.capacity;

/**
 * The storage of one namespace on one node.
 *
 * @param overheadBytes what its occupied blocks hold besides live records
 * @param deadBytes the most that a cold start loads of deleted and truncated records
 * @param deadBytesWithoutCutoff the same with the evicted records, which the cutoff keeps out
 */
public record NodeStorage(
    NamespaceLimits limits, double overheadBytes, double deadBytes, double deadBytesWithoutCutoff) {
  /** Masters, replicas and defragmentation each fill their own block. */
  static final int OPEN_BLOCKS = 3;

  /** Returns storage that has not been written to. */
  public static NodeStorage empty(NamespaceLimits limits) {
    return new NodeStorage(limits, 0, 0, 0);
  }

  /** Smaller or other storage starts empty. */
  NodeStorage withLimits(NamespaceLimits other) {
    if (other.medium() != limits.medium() || other.totalBytes() < limits.totalBytes()) {
      return empty(other);
    }
    return new NodeStorage(other, overheadBytes, deadBytes, deadBytesWithoutCutoff);
  }

  NodeStorage withoutCutoff() {
    return new NodeStorage(limits, overheadBytes, deadBytesWithoutCutoff, deadBytesWithoutCutoff);
  }

  /** Returns the memory for these amounts. A block takes memory only as far as it is written. */
  double memoryBytes(double dataBytes, double indexBytes) {
    double fragments =
        Math.max(
            0, overheadBytes - (double) OPEN_BLOCKS * limits.parts() * NamespaceLimits.BLOCK_BYTES);
    return indexBytes + (limits.inMemory() ? dataBytes + fragments : 0);
  }

  /** Storage that has been written to always has open blocks. */
  boolean hasRecordsOnDisk() {
    return limits.medium() != NamespaceLimits.Medium.MEMORY && overheadBytes > 0;
  }
}
