package io.acko.domain.capacity;

import io.acko.domain.observation.ObservedContents;
import io.acko.domain.observation.ObservedNamespace;
import io.acko.domain.observation.ObservedStorageUsage;
import java.util.List;

/**
 * Bounds the effect of the large records that a namespace may have because its {@code
 * max-record-size} is raised.
 *
 * <p>Large records fill their blocks badly, and spread unevenly over the nodes. The mean size of
 * the records does not show them reliably. For example, 100 records of 4.3 MB take one block each.
 * After a client has added 100 tiny records, the mean size suggests that half as many blocks are
 * enough. A forecast that used only the mean would then end a hold although the copy does not fit.
 * These bounds depend only on bytes and blocks, so tiny records do not change them.
 *
 * <p>With the default limit, records fill at least 7/8 of each block. The forecast needs no bounds
 * then, because it allows for larger gaps than that.
 *
 * @param leastFill the smallest fraction of a newly written block that the records may fill
 * @param fewest the smallest number of records that may hold nearly all the bytes. The fewer they
 *     are, the more a node's share can differ from the mean. It is infinite if all records count
 */
public record LargeRecords(double leastFill, double fewest) {
  static final LargeRecords NONE = new LargeRecords(1, Double.POSITIVE_INFINITY);

  /** A block is closed when a record does not fit, so two blocks in a row hold more than one. */
  private static final double WORST_FILL = 0.5;

  /**
   * With fewer records, the margin for an uneven spread would give every node all of them. A copy
   * would then seem to add nothing.
   */
  private static final double MIN_RECORDS = 64;

  /**
   * Finds the bounds for a namespace on these nodes. The unused end of a block is smaller than one
   * record (8.1.2, drv_ssd.c). New blocks are also at least as full as the present blocks, which
   * have gaps in addition to their unused ends.
   *
   * @param oneReplica the factor that converts the sum over these nodes into one replica
   * @param isHeld whether migrations are held. Only then is {@link #fewest} bounded, so that the
   *     margin with which the hold began cannot shrink. At other times, the bound would make a
   *     small cluster wait needlessly if it has only small records
   */
  static LargeRecords in(List<ObservedNamespace> nodes, double oneReplica, boolean isHeld) {
    long maxBytes = 0;
    double live = 0;
    double occupied = 0;
    for (ObservedNamespace node : nodes) {
      ObservedStorageUsage storage = node.storage();
      long used = storage.usedBytes().known().orElse(0L);
      long blocks = storage.occupiedBytes() - NamespaceLimits.of(storage).leastOverheadBytes();
      maxBytes = Math.max(maxBytes, storage.contents().maxRecordBytes());
      live += (double) used;
      occupied += (double) Math.max(used, blocks);
    }
    if (maxBytes <= ObservedContents.DEFAULT_MAX_RECORD_BYTES || live == 0) {
      return NONE;
    }
    double byLimit = Math.max(WORST_FILL, 1 - (double) maxBytes / NamespaceLimits.BLOCK_BYTES);
    double fewest = Math.max(MIN_RECORDS, live * oneReplica / (double) maxBytes);
    return new LargeRecords(Math.max(byLimit, live / occupied), isHeld ? fewest : NONE.fewest);
  }
}
