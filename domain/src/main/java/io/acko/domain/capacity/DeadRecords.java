package io.acko.domain.capacity;

import io.acko.domain.observation.ObservedContents;
import io.acko.domain.observation.ObservedNamespace;
import io.acko.domain.status.NamespaceStatus;

/**
 * Estimates how many bytes of removed records come back when a server restarts.
 *
 * <p>A deleted record stays on disk until its block is overwritten. A server that rebuilds its
 * index from disk (a cold start) can load such dead records again, and needs room for them. The
 * server does not report their amount, so the real figure can differ from both estimates.
 *
 * @param likelyBytes the amount that was observed to be removed. It is compared with the limits
 *     that stop writes, where an underestimate can be fixed by adding room
 * @param cautiousBytes a pessimistic estimate, never below {@code likelyBytes}. After a large
 *     truncation, it is all the space that could hold dead records. It is compared with the
 *     eviction thresholds, because a record eviction cannot be undone
 */
public record DeadRecords(double likelyBytes, double cautiousBytes) {
  static final DeadRecords NONE = new DeadRecords(0, 0);

  /** A truncation counts as small if it removes less than this fraction of a node's storage. */
  private static final double SMALL_PART = 0.02;

  /**
   * Returns whether a truncation may have left many records on this node. No statistic counts them
   * (8.1.2). Their size is therefore estimated from how far the usage has fallen, plus the size to
   * which the truncated sets have grown again.
   *
   * @param copyBytes the present size of one copy of all records
   */
  public static boolean isTruncationLarge(
      ObservedNamespace namespace, NamespaceStatus.DiskPeak earlier, double copyBytes) {
    ObservedContents contents = namespace.storage().contents();
    double fall = Math.max(0, (double) earlier.usedBytes() - copyBytes) * namespace.share();
    double small = SMALL_PART * namespace.storage().totalBytes().known().orElse(0L).doubleValue();
    return contents.truncated()
        && (earlier.largeTruncation() || fall + (double) contents.bytesSinceTruncation() >= small);
  }
}
