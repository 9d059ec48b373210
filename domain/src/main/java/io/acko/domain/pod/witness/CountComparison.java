package io.acko.domain.pod.witness;

import java.util.Arrays;
import java.util.List;

/**
 * Finds out whether each partition of a server has as many records as its other replicas. A higher
 * count on another replica proves nothing, because a record that has returned can hide a missing
 * one.
 *
 * <p>Clients change the counts while they are read. A reading therefore counts for a partition only
 * if the server's own count was the same before and after it. Even then, a write in progress can
 * fake a difference or hide one, so the equal readings must outnumber the others.
 */
public final class CountComparison {
  /**
   * By how many the equal readings of a partition must outnumber the unequal ones. If writes hide a
   * difference in a quarter of the readings, it gets this lead with a chance of about (1/3)^8.
   */
  public static final int LEAD = 8;

  public static final CountComparison NEW =
      new CountComparison(new int[PartitionCounts.PARTITIONS]);

  /** Limits the debt of a partition, so that it is cleared soon after its difference has ended. */
  private static final int LOWEST_LEAD = -8;

  private final int[] leads;

  private CountComparison(int[] leads) {
    this.leads = leads;
  }

  /**
   * One reading of all members of a stable cluster, in this order.
   *
   * @param before the server's own counts
   * @param after its own counts again
   */
  public record Reading(
      PartitionCounts before, List<PartitionCounts> others, PartitionCounts after) {}

  public CountComparison after(Reading reading) {
    int[] next = leads.clone();
    Arrays.setAll(next, partition -> leadAfter(reading, partition));
    return new CountComparison(next);
  }

  private int leadAfter(Reading reading, int partition) {
    int lead = leads[partition];
    long own = reading.before().records(partition);
    if (lead == LEAD || own != reading.after().records(partition)) {
      return lead;
    }
    boolean differs =
        reading.before().holds(partition)
            && reading.others().stream()
                .anyMatch(other -> other.holds(partition) && other.records(partition) != own);
    return differs ? Math.max(LOWEST_LEAD, lead - 1) : lead + 1;
  }

  public boolean showsEqualCounts() {
    return Arrays.stream(leads).allMatch(lead -> lead == LEAD);
  }
}
